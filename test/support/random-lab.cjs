// Two hosts with random networks, servers and rules, and requests to ask in them.

const { createHash } = require('node:crypto');

const HOSTS = ['host1', 'host2'];
const NETWORK_OPTIONS = [
  '',
  '',
  '--internal',
  '-o com.docker.network.bridge.enable_icc=false',
  '-o com.docker.network.bridge.enable_ip_masquerade=false',
];
const QUESTIONS = 16;

/** Each line is `HOST: COMMAND`. A question's `line` fails unless its connection works. */
exports.randomLab = (seed) => {
  let draws = 0;
  const pick = (items) =>
    items[createHash('sha256').update(`${seed}/${draws++}`).digest().readUInt32BE() % items.length];
  const lines = [];
  const servers = HOSTS.flatMap((host, place) => {
    for (const network of [1, 2])
      lines.push(
        `${host}: docker network create --subnet 10.${place + 1}.${network}.0/24 `
          + `${pick(NETWORK_OPTIONS)} net${network}`,
      );
    return [1, 2, 3, 4].map((number) => {
      const network = pick([1, 1, 2]);
      const [name, address, port] = [
        `c${place + 1}${number}`,
        `10.${place + 1}.${network}.${number + 10}`,
        8080 + number,
      ];
      const published = pick(['', `-p ${port}:80`, `-p ${port}:80`, `-p 127.0.0.1:${port}:80`, `-p ${port}:81`]);
      const listener = pick(['80', '80', '80', '127.0.0.1:80']);
      const serve = `echo hello > /tmp/index.html; exec httpd -f -h /tmp -p ${listener}`;
      lines.push(
        `${host}: docker run -d --name ${name} --network net${network} --ip `
          + `${address} ${published} busybox sh -c '${serve}'`,
      );
      return {
        host,
        network,
        name,
        address,
        published: `192.168.65.${11 + place}:${port}`,
        local: `127.0.0.1:${port}`,
      };
    });
  });
  for (let count = pick([0, 1, 2, 3]); count > 0; count--) lines.push(randomRule(pick, pick(servers)));
  lines.push('host1: sleep 1');
  const questions = Array.from({ length: QUESTIONS }, (_, place) => {
    const client = pick(servers);
    const near = servers.filter(({ host, network }) => host === client.host && network === client.network);
    const server = pick(pick([servers, near]));
    // The first two make sure that both answers occur.
    const fixed = [`127.0.0.1:80`, `127.0.0.1:1`][place];
    const target =
      fixed ?? pick([`${server.name}:80`, `${server.address}:80`, server.published, server.published, server.local]);
    const isHost = fixed === undefined && pick([true, false, false, false]);
    const request = `timeout 5 wget -qO /dev/null http://${target}/ 2>/dev/null`;
    return {
      host: client.host,
      from: isHost ? client.host : client.name,
      target,
      line: isHost ? request : `docker exec ${client.name} ${request}`,
    };
  });
  return { engine: pick(['20.10', '26', '28']), lines, questions };
};

/** A change of the firewall on a server's host. */
function randomRule(pick, { host, address }) {
  const ports = ['--dport 80', '--sport 80', '--dport 8081:8082'];
  const match = pick([`-s ${address}`, `-d ${address}`, ...ports.map((each) => `-p tcp ${each}`)]);
  const chain = pick(['DOCKER-USER', 'DOCKER-USER', 'INPUT', 'OUTPUT']);
  const rule = `iptables -I ${chain} ${match} -j ${pick(['DROP', 'REJECT'])}`;
  return `${host}: ${pick([rule, rule, rule, 'sysctl -w net.ipv4.ip_forward=0', 'iptables -t nat -F POSTROUTING'])}`;
}

// Two hosts with random networks, servers and rules, and requests to ask in them.

import { RandomStream } from '@netreel/sim';

const HOSTS = ['host1', 'host2'];
const NETWORK_OPTIONS = [
  '',
  '',
  '--internal',
  '-o com.docker.network.bridge.enable_icc=false',
  '-o com.docker.network.bridge.enable_ip_masquerade=false',
];
const QUESTIONS = 16;

export function randomLab(seed: number, image = 'busybox') {
  const random = new RandomStream(seed, 'trace');
  const pick = <T>(items: readonly T[]): T => items[random.below(items.length)]!;
  const lines: string[] = [];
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
      const serve =
        `echo hello > /tmp/index.html; exec httpd -f -h ` + `/tmp -p ${pick(['80', '80', '80', '127.0.0.1:80'])}`;
      lines.push(
        `${host}: docker run -d --name ${name} --network net${network} --ip `
          + `${address} ${published} ${image} sh -c '${serve}'`,
      );
      return { host, name, address, published: `192.168.65.${11 + place}:${port}`, local: `127.0.0.1:${port}` };
    });
  });
  for (let count = random.below(4); count > 0; count--) {
    const { host, address } = pick(servers);
    const match = pick([
      `-s ${address}`,
      `-d ${address}`,
      '-p tcp --dport 80',
      '-p tcp --sport 80',
      '-p tcp --dport 8081:8082',
    ]);
    const rule =
      `iptables -I ${pick(['DOCKER-USER', 'DOCKER-USER', 'INPUT', 'OUTPUT'])} `
      + `${match} -j ${pick(['DROP', 'REJECT'])}`;
    lines.push(
      `${host}: ${pick([rule, rule, rule, 'sysctl -w net.ipv4.ip_forward=0', 'iptables -t nat -F POSTROUTING'])}`,
    );
  }
  lines.push('host1: sleep 1');
  const questions = Array.from({ length: QUESTIONS }, (_, place) => {
    const [client, server] = [pick(servers), pick(servers)];
    // The first two make sure that both answers occur.
    const fixed = [`127.0.0.1:80`, `127.0.0.1:1`][place];
    const target =
      fixed ?? pick([`${server.name}:80`, `${server.address}:80`, server.published, server.published, server.local]);
    const isHost = fixed === undefined && random.below(4) === 0;
    const request = `timeout 5 wget -qO /dev/null http://${target}/ 2>/dev/null`;
    return {
      host: client.host,
      from: isHost ? client.host : client.name,
      target,
      line: isHost ? request : `docker exec ${client.name} ${request}`,
    };
  });
  return { engine: pick(['20.10', '26', '28']), lines, questions };
}

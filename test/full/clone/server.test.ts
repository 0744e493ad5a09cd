// The commands of docs/diagnose/README.md against a real engine with a real ufw, read over a real sshd.

import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { chmodSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { blocksOf } from '../../support/markdown.js';
import { isInstalled } from '../../support/terminal.js';
import { warmTerminal } from '../../support/warm-terminal.js';
import { ENGINE_GROUP, canStartEngine, testEngine } from '../in-docker/engine.js';

const canRun = canStartEngine && ['ufw', 'nft', 'sshd', 'sudo', 'busybox'].every(isInstalled);

const PASSWORD = "it's 100%s; secret ";

// All changes of /etc stay in the engine's mount namespace. The client's namespace is the server's gateway.
const SET_UP = `hostname prod; mkdir /run/etc /run/work /run/sshd /run/lock
  mount -t overlay overlay -o lowerdir=/etc,upperdir=/run/etc,workdir=/run/work /etc
  rm -f /etc/resolv.conf; echo nameserver 198.51.100.1 > /etc/resolv.conf; echo 127.0.1.1 prod >> /etc/hosts
  for user in admin plain careful; do useradd -lmN -p '*' -d /run/$user -s /bin/sh $user; done
  echo "careful:${PASSWORD}" | chpasswd
  echo docker-users:x:${ENGINE_GROUP}:admin,plain,careful >> /etc/group; echo 'admin ALL=NOPASSWD: ALL' > /etc/sudoers
  echo 'careful ALL=ALL' >> /etc/sudoers; echo 'Defaults lecture=never' >> /etc/sudoers
  ip netns add client; ip link add ens3 type veth peer name eth0 netns client
  ip -n client address add 198.51.100.1/24 dev eth0; ip -n client link set eth0 up
  ip -n client address add 192.0.2.77 dev lo; ip -n client link set lo up
  ip address add 198.51.100.7/24 dev ens3; ip link set ens3 up; ip route add default via 198.51.100.1`;

const runApp = (options = ''): string =>
  `docker run -d --name app --network back -e DB_HOST=db -e CACHE=redis://cache -e METRICS=http://198.51.100.7:9100 \\
    ${options} tiny busybox sleep 1d`;

(canRun || process.env['CI'] ? describe : describe.skip)('a real server', () => {
  const engine = testEngine(SET_UP);
  const { folder, type } = warmTerminal();
  const onServer = (script: string): string => {
    const [program, ...words] = engine.enter();
    const env = { ...process.env, DOCKER_HOST: engine.address };
    return execFileSync(program!, [...words, 'sh', '-ec', script], { encoding: 'utf8', env, stdio: 'pipe' });
  };
  const [one, all, exposed, tried, byHand] = blocksOf('docs/diagnose/README.md', 'sh');
  const failing = (block: string | undefined, replaced = {}) => type(`${block!.trim()} || echo status $?`, replaced);
  const rules = () => onServer('iptables -S; iptables -t nat -S; docker ps -aq');
  /** Runs the block on a pseudo-terminal, and types one answer at each prompt for a password. */
  const atTerminal = (block: string, ...answers: string[]) => {
    writeFileSync(join(folder, 'block.sh'), block);
    writeFileSync(join(folder, 'answers'), `${answers.join('\n')}\n`);
    return type(`: > screen; rm -f over; count=0
      waitFor() { until [ -e over ] || [ "$(grep -c 'password for' screen)" = "$1" ]; do sleep 0.1; done; }
      { while IFS= read -r answer; do waitFor $((count += 1)); printf '%s\\r' "$answer"; done < answers
        waitFor end; } |
        { script -qfc 'sh block.sh' screen; touch over; }`);
  };

  beforeAll(() => {
    chmodSync(dirname(engine.address.slice('unix://'.length)), 0o755);
    onServer(`mkdir -p /run/image/bin; cp "$(command -v busybox)" /run/image/bin
      tar -cC /run/image . | docker import - tiny
      docker network create back; run() { name=$1; shift; docker run -d --name $name --network back "$@"; }
      run db tiny busybox httpd -f -p 127.0.0.1:5432
      run cache -p 6379:6379 tiny busybox httpd -f -p 6379 -r PLANTED
      ${runApp()}
      busybox httpd -p 9100 -r PLANTED > /dev/null 2>&1
      ufw allow 22/tcp; ufw --force enable
      ssh-keygen -q -t ed25519 -N '' -f /run/key
      "$(command -v sshd)" -f /dev/null -h /run/key -o AuthorizedKeysFile=/run/key.pub -o StrictModes=no \\
        -o "SetEnv DOCKER_HOST=$DOCKER_HOST"`);
    writeFileSync(
      join(folder, 'ssh_config'),
      'HostName 198.51.100.7\nBindAddress 192.0.2.77\nUser admin\nIdentityFile /run/key\n'
        + 'StrictHostKeyChecking no\nUserKnownHostsFile /dev/null\nLogLevel error\n',
    );
    const ssh = `${engine.enter().join(' ')} nsenter --net=/run/netns/client ${onServer('command -v ssh').trim()}`;
    writeFileSync(join(folder, 'node_modules/.bin/ssh'), `#!/bin/sh\nexec ${ssh} -F ${folder}/ssh_config "$@"\n`, {
      mode: 0o755,
    });
  }, 120_000);

  it('explains one connection, and what is exposed', async () => {
    expect(await failing(one)).toMatch(/db listens only on 127.0.0.1[^]*a provider's firewall[^]*status 1/);
    const output = await type(exposed!);
    expect(output).toMatch(/^! cache 6379\/tcp is open to outside at 198.51.100.7:6379, though ufw denies/);
    expect(output).toMatch(/prod +22\/tcp +open .* outside, neighbour, you\n/);
    expect(output).not.toContain('9100');
  });

  it('takes real names for an anonymous answer, and for an attempt that changes nothing', async () => {
    const before = rules();
    const output = await failing(one, { '--server': '--anonymous --probe --server' });
    expect(output).toMatch(/^✗ n\d+ .* n\d+ listens only on[^]*a real attempt from n\d+ to n\d+:5432 is refused/);
    expect(rules()).toBe(before);
  });

  it('warns of a rule that closes SSH, and changes nothing', async () => {
    const before = rules();
    expect(await failing(tried)).toMatch(/^! SSH of prod would close for you, outside[^]*status 1/);
    expect(rules()).toBe(before);
  });

  it('checks the configured connections, with a fix that works on the real server', async () => {
    // Only a symptom of app shows that it needs what its settings name.
    onServer(`docker rm -f app; ${runApp('--health-cmd false --health-interval 100ms --health-retries 1')}
      timeout 60 sh -c 'until docker ps | grep -q unhealthy; do sleep 0.1; done'`);
    const output = await failing(all);
    onServer(`docker rm -f app; ${runApp()}`);
    expect(output).toMatch(/✗ db listens only on 127.0.0.1.*\n +breaks app → db:5432 \(DB_HOST\)/);
    expect(output).toContain('make db listen on 0.0.0.0:5432');
    expect(output).toMatch(/○ app +cache:6379 +CACHE[^]*0 seen working, 2 open only in the clone/);
    const connect = 'docker exec app busybox nc -w 2 198.51.100.7 9100 && echo open || echo closed';
    expect(onServer(connect)).toBe('closed\n');
    onServer(/on prod: (ufw .*)/.exec(output)![1]!);
    expect(onServer(connect)).toBe('open\n');
  });

  it('answers unknown without root', async () => {
    const output = await type(exposed!, { prod: 'plain@prod' });
    expect(output).toMatch(/prod +9100\/tcp +unknown[^]*the firewall, which only root can read[^]*0 open[^]*sudo/);
    expect(output).not.toMatch(/ open +\d/);
  });

  it("asks for sudo's password at a terminal, and neither shows nor stores it", async () => {
    const output = await atTerminal(exposed!.replace('prod', 'careful@prod'), 'mistyped', PASSWORD);
    expect(output).toMatch(/that was wrong[^]*prod +22\/tcp +open .* outside, neighbour, you/);
    expect(output).not.toMatch(/secret|mistyped/);
    expect(await type('grep -rl "100%s" .netreel/runs || :')).toBe('');
  });

  it('says when an earlier clone was read', async () => {
    expect(await type('netreel trace app cache:6379')).toMatch(/clone that was read \d+ \w+ ago, at 2/);
  });

  it("warns in an earlier clone too, and does not tell its set-up as the server's past", async () => {
    expect(await type('netreel reach')).toMatch(/^! cache 6379\/tcp is open to outside[^]*\napp +cache +6379/);
    expect(await failing('netreel trace outside 198.51.100.7:9100')).toMatch(/^✗ .* firewall(?![^]*since)/);
    const tried = await failing("netreel trace app cache:6379 --try 'docker kill cache'");
    expect(tried).toMatch(/since .*docker kill cache/);
  });

  it('takes the output of the script, which has no command line', async () => {
    expect(await atTerminal(byHand!.replace(/prod(?= )/g, 'careful@prod'), PASSWORD)).toMatch(/equal +(\d+) of \1 /);
    expect(readFileSync(join(folder, 'prod.txt'), 'utf8')).not.toContain('PLANTED');
  });

  it("records over SSH with sudo's password, and leaves no process behind", async () => {
    const line = 'netreel record --server careful@prod --ring 1h --for 1s --dir over-ssh';
    expect(await atTerminal(line, PASSWORD)).not.toMatch(/secret|blind/);
    const recorded = await type('cat over-ssh/*');
    expect(recorded).toMatch(/ufw-user-input[^]*127.0.0.1:5432\/tcp/);
    expect(recorded).not.toMatch(/PLANTED|100%s|only root/);
    expect(onServer('cat /proc/[0-9]*/cmdline || :')).not.toContain('monitor\0');
  });

  it('replays a change of rules and routes', async () => {
    const [program, ...words] = engine.enter();
    const line = `echo $$; cd ${folder}; exec ./netreel record --server local`;
    const recorder = spawn(program!, [...words, 'sh', '-c', line], {
      env: { ...process.env, DOCKER_HOST: engine.address, NETREEL_HOME: join(folder, '.netreel') },
    });
    const [[pid]] = await Promise.all([once(recorder.stdout, 'data'), once(recorder.stderr, 'data')]);
    onServer(`iptables -I DOCKER-USER -s 203.0.113.10 -j DROP; ip route add blackhole 10.7.0.0/16; kill ${pid}`);
    expect(await once(recorder, 'exit')).toEqual([0, null]);
    expect(readFileSync(join(folder, 'incident.yaml'), 'utf8')).toMatch(/phase: recording[^]*blackhole 10.7.0.0\/16/);
    const trace = 'netreel trace outside 198.51.100.7:6379';
    expect(await failing(`${trace} --at 100s; ${trace}`)).toMatch(/^○[^]*\n✗ .*DOCKER-USER -s 203.0.113.10/);
  });
});

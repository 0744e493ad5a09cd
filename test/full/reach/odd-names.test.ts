// Whatever a server calls its chains, links, networks and projects, bash and a YAML parser read a fix's names back.

import { execFileSync } from 'node:child_process';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { composeValue, csvFields, csvRecord, sh, yamlFlow } from '@netreel/text';
import { commandLine } from '../../../packages/labs/clone/src/plan/commands.js';
import { ROOT } from '../../support/command.js';
import { oddNames } from '../../support/odd-names.js';
import { scenarioOf, tracedLab } from './traced-lab.js';

const yaml = createRequire(join(ROOT, 'packages/interfaces/cli/package.json'))('yaml') as {
  parse(text: string, options: object): unknown;
};
const parsed = (text: string, version = '1.1') => yaml.parse(text, { version, logLevel: 'error' });

/** The words of each command. No program is on the path, so bash runs nothing but its handler. */
function commandsOf(script: string): string[][] {
  const handler = String.raw`PATH=/none; command_not_found_handle() { printf '%s\0' "$@"; printf '\0\0'; }`;
  const output = execFileSync('bash', ['--norc'], { input: `${handler}\n${script}`, encoding: 'utf8' });
  return output
    .split('\0\0\0')
    .slice(0, -1)
    .map((words) => words.split('\0'));
}

describe('any text', () => {
  const controls = ['\n', '\r', '\t', '\x03', '\x1b', '\x7f', '\x85', '\u2028', '\ufeff'];
  const texts = Array.from({ length: 20 }, (_, seed) => oddNames(seed, controls)).flat();

  it('is one word of a command, which has no control character', () => {
    const line = sh`tool ${texts} --zone=${'a b'}`;
    expect(commandsOf(line)).toEqual([['tool', ...texts, '--zone=a b']]);
    expect(line).not.toMatch(/\p{Cc}/u);
  });

  it.each(['1.1', '1.2'])('is itself as a key and a value of YAML %s', (version) => {
    const data = texts.map((text) => ({ [text]: [text] }));
    expect(parsed(yamlFlow(data), version)).toEqual(data);
  });

  it('is one field of CSV', () => {
    expect(csvFields(csvRecord(texts))).toEqual(texts);
  });

  it('names no variable of Compose', () => {
    expect(parsed(composeValue({ $a: ['${b}$$'] }))).toEqual({ $a: ['$${b}$$$$'] });
  });
});

describe('a fix', () => {
  const fixIn = (from: string, target: string, ...steps: (string | string[])[]) => {
    const lines = steps.map((step) => (typeof step === 'string' ? step : commandLine(step)));
    const fix = tracedLab(scenarioOf('engine: 28\nhosts: 2', lines)).trace(from, target).fixes[0]!;
    return { ...fix, commands: commandsOf(fix.command?.line ?? '') };
  };
  const WEB = 'docker run -d --name web --network host nginx';
  const HOST1 = '192.168.65.11:80';
  const names = (seed: number, legal: RegExp) =>
    oddNames(seed)
      .filter((name) => legal.test(name))
      .slice(0, 5);
  const words = (text: string) => text.split(' ');

  it.each(['a;date', ...names(1, /^[^-!\s]\S*$/)])('names the chain %s of iptables', (chain) => {
    const { commands, tried } = fixIn(
      'host2',
      HOST1,
      WEB,
      ['iptables', '-N', chain],
      ['iptables', '-A', chain, ...words('-p tcp --dport 80 -j DROP')],
      ['iptables', '-I', 'INPUT', '-j', chain],
    );
    expect([commands, tried?.state]).toEqual([
      [['iptables', '-I', chain, ...words('-s 192.168.65.12 -d 192.168.65.11 -p tcp --dport 80 -j ACCEPT')]],
      'open',
    ]);
  });

  it.each(['drop', 'a; flush ruleset', ...names(2, /[^\w./-]/)])('names the table and chain %s of nft', (name) => {
    const table = { family: 'inet', name };
    const chain = { ...table, table: name, type: 'filter', hook: 'input', prio: 0, policy: 'drop' };
    const load = ['nft', '-j', JSON.stringify({ nftables: [{ table }, { chain }] })];
    const { commands, tried } = fixIn('host2', HOST1, WEB, load);
    expect([commands, tried?.state]).toEqual([[['nft', '-j', expect.any(String)]], 'open']);
    expect(JSON.parse(commands[0]![2]!)).toMatchObject({
      nftables: [{ insert: { rule: { table: name, chain: name } } }],
    });
  });

  it.each(names(3, /^[^\s/:%]{1,14}$/))('names the bridge %s', (bridge) => {
    const network = [
      ...words('docker network create net --subnet 10.7.0.0/24 -o'),
      `com.docker.network.bridge.name=${bridge}`,
    ];
    const { commands } = fixIn(
      'app',
      '192.168.65.12:80',
      `host2: ${WEB}`,
      network,
      'docker run -d --name app --network net busybox sleep 1d',
      'iptables -t nat -F POSTROUTING',
    );
    expect(commands).toEqual([
      [...words('iptables -t nat -A POSTROUTING -s 10.7.0.0/24 ! -o'), bridge, '-j', 'MASQUERADE'],
    ]);
  });

  const [services, projects] = [names(5, /./), names(6, /./)];
  const joins = names(4, /\S/).map((network, at) => [network, services[at]!, projects[at]!] as const);
  it.each<readonly [string, string, string]>([['-x', 'no', 'a\nb: c'], ['$a', 'a,b', '#'], ...joins])(
    'joins %s, as the service %s of %j',
    (network, service, project) => {
      const labels = Object.entries({ project, service }).map(([key, value]) => `-lcom.docker.compose.${key}=${value}`);
      const { commands, compose, tried } = fixIn(
        'app',
        'web:80',
        `docker run -d --name web --network $(docker network create -- ${commandLine([network])}) nginx`,
        [...words('docker run -d --name app'), ...labels, ...words('busybox sleep 1d')],
      );
      const dashes = network.startsWith('-') ? ['--'] : [];
      expect([commands.at(-1), tried?.state]).toEqual([
        [...words('docker network connect --alias'), csvRecord([service]), ...dashes, network, 'app'],
        'open',
      ]);
      const file = parsed(compose!) as { networks: object };
      const [key] = Object.keys(file.networks) as [string];
      expect(key).toMatch(/^[\w.-]+$/);
      expect(file).toEqual({
        services: { [service]: { network_mode: 'null', networks: [key] } },
        networks: { [key]: { external: true, name: key === network ? undefined : network.split('$').join('$$') } },
      });
    },
  );
});

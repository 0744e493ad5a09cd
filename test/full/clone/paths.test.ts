// What a recorder keeps of the path between two real servers, whose link gets slow, lossy and cut.

import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { type PathSample, RECORDER, readPathSamples, recordingHistory } from '@netreel/recorder';
import { ROOT, temporaryFolder } from '../../support/command.js';
import { isInstalled } from '../../support/terminal.js';
import { type TestEngine, canStartEngine, testEngine } from '../in-docker/engine.js';

const canRun =
  canStartEngine && ['iptables', 'busybox', 'python3', 'ss'].every(isInstalled) && existsSync('/dev/net/tun');

const [NEAR, FAR] = ['198.51.100.1', '198.51.100.2'];
/** The round trip in milliseconds, and the share of near's packets that is lost. */
const PHASES = { fast: [40, 0], slow: [200, 0], lossy: [40, 0.2], cut: [40, 1], mended: [40, 0] } as const;
const PHASE_MS = 10_000;
/** A sample that begins this near to a change may belong to either side. */
const BLUR_MS = 2_000;

(canRun || process.env['CI'] ? describe : describe.skip)('the paths of a recording', () => {
  const [near, far] = [testEngine('hostname near'), testEngine('hostname far')];
  const home = temporaryFolder();
  const folder = join(home, 'recording');
  const beganMs = new Map<string, number>();
  const on = (engine: TestEngine, script: string): void => {
    const [program, ...words] = engine.enter();
    const env = { ...process.env, DOCKER_HOST: engine.address };
    execFileSync(program!, [...words, 'sh', '-ec', script], { env, stdio: 'pipe' });
  };

  function startContainers(): void {
    mkdirSync(join(home, 'image/bin'), { recursive: true });
    writeFileSync(join(home, 'image/index.html'), 'shop');
    const image = `cp "$(command -v busybox)" ${home}/image/bin; tar -cC ${home}/image . | docker import - tiny`;
    const link = (address: string): string => `ip address add ${address}/24 dev wire; ip link set wire up`;
    on(
      far,
      `${link(FAR)}; ${image}
      docker run -d --name web -p 80:80 tiny busybox httpd -f
      docker run -d --name echo -p 7000:7000 tiny busybox nc -ll -p 7000 -e busybox cat`,
    );
    on(
      near,
      `${link(NEAR)}; ${image}
      docker run -d --name app tiny \\
        busybox sh -c 'while echo hello; do busybox usleep 250000; done | busybox nc ${FAR} 7000'`,
    );
  }

  /** The recorder's ssh does not cross the link, as on a network for management. */
  function writeSsh(): void {
    const cases = Object.entries({ near, far }).map(
      ([name, engine]) => `${name}) DOCKER_HOST=${engine.address} exec ${engine.enter().join(' ')} "$@" ;;`,
    );
    const script = `#!/bin/sh\nfor word; do shift; case $word in\n${cases.join('\n')}\nesac; done\n`;
    writeFileSync(join(home, 'ssh'), script, { mode: 0o755 });
  }

  beforeAll(async () => {
    const pids = [near, far].map((engine) => engine.enter().at(-1)!);
    const wire = spawn('unshare', ['--net', 'python3', join(__dirname, 'wire.py'), ...pids]);
    try {
      await once(wire.stdout, 'data');
      wire.stdin.write('20 0\n');
      startContainers();
      writeSsh();
      const line = `record ssh://near ssh://far --with-host --ring 1h --for 5m --watch http://${FAR} --dir ${folder}`;
      const recorder = spawn('nsenter', [`--net=/proc/${pids[0]}/ns/net`, join(ROOT, 'netreel'), ...line.split(' ')], {
        env: { ...process.env, NETREEL_HOME: home, PATH: `${home}:${process.env['PATH']}` },
      });
      const ended = once(recorder, 'exit');
      let notices = '';
      recorder.stderr.on('data', (text) => (notices += text));
      while (!notices.includes('recording into')) {
        if (recorder.exitCode !== null) throw new Error(notices);
        await sleep(200);
      }
      for (const [name, [roundTripMs, loss]] of Object.entries(PHASES)) {
        wire.stdin.write(`${roundTripMs / 2} ${loss}\n`);
        beganMs.set(name, Date.now());
        await sleep(PHASE_MS);
      }
      on(far, 'docker restart -t 0 web');
      recorder.kill();
      await ended;
    } finally {
      wire.stdin.end();
    }
  }, 300_000);

  function during(phase: keyof typeof PHASES, from: string): PathSample[] {
    const [fromMs, toMs] = [beganMs.get(phase)! + BLUR_MS, beganMs.get(phase)! + PHASE_MS - BLUR_MS];
    const all = [...readPathSamples(folder)].filter((each) => each.from === from);
    return all.filter(({ atMs, durationMs }) => atMs < toMs && atMs + durationMs > fromMs);
  }
  const total = (samples: readonly PathSample[], key: 'sent' | 'lost'): number =>
    samples.reduce((sum, each) => sum + each[key], 0);

  it('names the hosts at both ends', () => {
    const paths = new Set([...readPathSamples(folder)].map(({ from, to }) => `${from} ${to}`));
    expect([...paths].sort()).toEqual(['far near', 'near far', `${RECORDER} far`]);
  });

  describe.each(['near', RECORDER])('from %s', (from) => {
    it.each(['fast', 'slow'] as const)('has the round trip of the %s link', (phase) => {
      const [longest] = during(phase, from).sort((a, b) => b.sent - a.sent);
      expect(longest!.roundTripMs).toBeGreaterThan(0.8 * PHASES[phase][0]);
      expect(longest!.roundTripMs).toBeLessThan(2.5 * PHASES[phase][0]);
    });

    it('has nothing but losses while the link is cut', () => {
      const [worst] = during('cut', from).sort((a, b) => b.lost - a.lost);
      expect(worst!.lost).toBe(worst!.sent);
      expect(worst).not.toHaveProperty('roundTripMs');
    });
  });

  it('has losses only once the link loses packets', () => {
    const lossy = during('lossy', 'near');
    expect(total(during('fast', 'near'), 'lost')).toBe(0);
    expect(total(lossy, 'lost')).toBeGreaterThan(0);
    expect(total(lossy, 'lost')).toBeLessThan(total(lossy, 'sent'));
  });

  it('has the restart of a container, and takes no host for down', () => {
    expect(recordingHistory(folder).downtimes).toMatchObject([{ host: 'far', container: 'web' }]);
  });
});

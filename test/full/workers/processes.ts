// Workers and submitters that a test watches and signals while they run.

import { type ChildProcess } from 'node:child_process';
import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type Ended, startNetreel } from '../../support/command.js';
import { until } from '../../support/until.js';

export const PATIENCE_MS = 300_000;

/** A zombie counts as gone. */
export function isGone(pid: number): boolean {
  try {
    process.kill(pid, 0);
    return existsSync('/proc/self') && /\) Z /.test(readFileSync(`/proc/${pid}/stat`, 'utf8'));
  } catch {
    return true;
  }
}

/** From the files that `netreel cluster accounts` wrote. */
export const urlOf = (folder: string, account: string): string =>
  /'(.*)'/.exec(readFileSync(join(folder, `${account}.env`), 'utf8'))![1]!;

const running = new Set<Started>();

export class Started {
  readonly ended: Promise<Ended>;
  stdout = '';
  stderr = '';
  private readonly child: ChildProcess;

  /** Runs `netreel WORDS` with the home folder `home`. */
  constructor(words: readonly string[], home: string, environment: NodeJS.ProcessEnv = {}) {
    this.child = startNetreel(words, { home, environment });
    this.child.stdout!.setEncoding('utf8').on('data', (text: string) => {
      this.stdout += text;
    });
    this.child.stderr!.setEncoding('utf8').on('data', (text: string) => {
      this.stderr += text;
    });
    running.add(this);
    this.ended = new Promise((resolve) =>
      this.child.on('close', (status) => {
        running.delete(this);
        resolve({ status, stdout: this.stdout, stderr: this.stderr });
      }),
    );
  }

  async prints(text: string): Promise<this> {
    await until(() => (this.stdout + this.stderr).includes(text) || !running.has(this));
    expect(this.stdout + this.stderr).toContain(text);
    return this;
  }

  signal(signal: NodeJS.Signals): Promise<Ended> {
    this.child.kill(signal);
    return this.ended;
  }
}

export async function stopAll(): Promise<void> {
  await Promise.all([...running].map((each) => each.signal('SIGTERM')));
}

/** A scenario whose own check, after `passing` calls, blocks until the test opens the gate or deletes the folder. */
export function gatedScenario(
  folder: string,
  name: string,
  { text = 'hosts: 1\nsteps: [host1: docker ps]', passing = 0 } = {},
) {
  const path = (ending: string): string => join(folder, `${name}.${ending}`);
  writeFileSync(path('closed'), '');
  writeFileSync(path('pids'), '');
  writeFileSync(path('txt'), name);
  writeFileSync(
    path('ts'),
    `import { appendFileSync, existsSync, readFileSync } from 'node:fs';
    export default () => {
      appendFileSync(${JSON.stringify(path('pids'))}, process.pid + ' ');
      if (readFileSync(${JSON.stringify(path('pids'))}, 'utf8').split(' ').length <= ${passing + 1}) return;
      while (existsSync(${JSON.stringify(path('closed'))})) {
        Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 50);
      }
    };`,
  );
  writeFileSync(path('yaml'), `${text}\nshare: ${name}.txt\neventually: [${name}.ts]\n`);
  const pids = (): number[] => readFileSync(path('pids'), 'utf8').split(' ').slice(0, -1).map(Number);
  return {
    file: path('yaml'),
    pids,
    open: () => rmSync(path('closed')),
    /** The process of that attempt, once it waits at the gate. */
    async reached(attempt = 1): Promise<number> {
      await until(() => pids().length >= attempt);
      return pids()[attempt - 1]!;
    },
  };
}

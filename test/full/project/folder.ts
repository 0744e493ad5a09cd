// A user's project in a temporary folder, and the command in it.

import { execFile } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { type Ended, netreel } from '../../support/command.js';
import { IS_EXHAUSTIVE } from '../../support/extent.js';
import { callWarm } from '../../support/warm/pool.js';

export class ProjectFolder {
  readonly path: string;
  readonly env: NodeJS.ProcessEnv;

  constructor(top: string, files: Readonly<Record<string, string>>, name = 'shop') {
    const own = mkdtempSync(join(top, 'project-'));
    this.path = join(own, name);
    this.env = { ...process.env, NETREEL_HOME: join(own, 'home') };
    this.write(files);
  }

  write(files: Readonly<Record<string, string>>): void {
    for (const [name, text] of Object.entries(files)) {
      mkdirSync(dirname(join(this.path, name)), { recursive: true });
      writeFileSync(join(this.path, name), text);
    }
  }

  read(name: string): string {
    return readFileSync(resolve(this.path, name), 'utf8');
  }

  /** Sets keys below `drill` in the scenario of init. No fixes are tried, and a page gets one request a second. */
  limitDrill(keys: Readonly<Record<string, string>>): void {
    let text = this.read('netreel.yaml').replaceAll('rate: 5/s', 'rate: 1/s');
    for (const [key, value] of Object.entries({ remedies: false, ...keys }))
      text = text.replace(new RegExp(`^  ${key}: .*\\n`, 'm'), '').replace(/^drill:\n/m, `$&  ${key}: ${value}\n`);
    this.write({ 'netreel.yaml': text });
  }

  run(program: string, words: readonly string[]): Promise<{ status: unknown; stdout: string; stderr: string }> {
    return new Promise((done) => {
      execFile(program, words, { cwd: this.path, env: this.env, maxBuffer: 2 ** 26 }, (error, stdout, stderr) =>
        done({ status: error === null ? 0 : error.code, stdout, stderr }),
      );
    });
  }

  netreel(line: string, { isCold = false } = {}): Promise<Ended> {
    return netreel(line.split(' '), { home: this.env['NETREEL_HOME']!, cwd: this.path, environment: this.env, isCold });
  }

  /**
   * `netreel init OPTIONS MORE…` in a warm process. That process cannot copy itself, so a proof starts the project
   * anew, as in the library. `test:release` starts a process.
   */
  init(options = '', ...more: readonly string[]): Promise<Ended> {
    const { path: cwd, env } = this;
    const words = ['init', ...options.split(' ').filter(Boolean), ...more];
    return IS_EXHAUSTIVE
      ? netreel(words, { home: env['NETREEL_HOME']!, cwd, environment: env })
      : callWarm({ words, cwd, env });
  }
}

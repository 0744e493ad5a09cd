// A user's project in a temporary folder, and the command in it.

import { execFile } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { type Ended, netreel } from '../../support/command.js';

export class ProjectFolder {
  readonly path: string;
  readonly env: NodeJS.ProcessEnv;

  constructor(top: string, files: Readonly<Record<string, string>>) {
    const own = mkdtempSync(join(top, 'project-'));
    this.path = join(own, 'shop');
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

  run(program: string, words: readonly string[]): Promise<{ status: unknown; stdout: string; stderr: string }> {
    return new Promise((done) => {
      execFile(program, words, { cwd: this.path, env: this.env, maxBuffer: 2 ** 26 }, (error, stdout, stderr) =>
        done({ status: error === null ? 0 : error.code, stdout, stderr }),
      );
    });
  }

  netreel(line: string): Promise<Ended> {
    return netreel(line.split(' '), { home: this.env['NETREEL_HOME']!, cwd: this.path, environment: this.env });
  }
}

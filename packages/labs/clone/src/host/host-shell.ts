// Runs the host script on an engine's host, locally or over SSH, with a password for sudo if it needs one.

import { execFile } from 'node:child_process';
import { sshTargetOf } from '@netreel/docker-socket';
import { EXIT, UserError } from '@netreel/errors';
import { shellWord } from '@netreel/text';
import { printable } from '../printable.js';
import { HOST_SCRIPT, STATE_HEADING } from './script.js';
import { HostState, STATE_MEGABYTES_MAX } from './state.js';

/** Asks the user without showing the answer. */
export type AskSecret = (question: string) => Promise<string | undefined>;

const ATTEMPTS_MAX = 3;
/** The words of sudo, and of sudo-rs. */
const WANTS_PASSWORD = /(password|authentication) is required/;
const WRONG_PASSWORD = /try again|incorrect/i;

export class HostShell {
  /** A recorder asks only at its start, and needs it for each new connection. */
  private password: string | undefined;

  constructor(
    readonly url: string,
    readonly seconds = 30,
  ) {}

  async read(): Promise<HostState> {
    return new HostState(this.url, await this.run(HOST_SCRIPT));
  }

  /** Starts a shell on the host. */
  command(): string[] {
    const ssh = sshTargetOf(this.url);
    return ssh === undefined ? ['sh'] : ['ssh', ...ssh.words, 'sh'];
  }

  /** Makes that shell run a script, as root if sudo allows it. The script gets the rest of the input. */
  lineToStart(script: string): string {
    const run = 'env SSH_CONNECTION="$SSH_CONNECTION" sh -c "$script"';
    const start =
      this.password === undefined
        ? `[ "$(id -u)" != 0 ] && sudo -n env true 2>/dev/null && exec sudo -n ${run}; exec ${run}`
        : `{ printf '%s\\n' ${shellWord(this.password)}; cat; } | LC_ALL=C sudo -S -p '' ${run}; exit`;
    return `script=${shellWord(script)}; ${start}`;
  }

  /** Says whether this line of sudo's refuses the password. */
  forgetIfWrong(line: string): boolean {
    if (this.password === undefined || !WRONG_PASSWORD.test(line)) return false;
    this.password = undefined;
    return true;
  }

  /** Reads again if `state` lacks the firewall only because sudo wants a password. */
  async completed(state: HostState, ask: AskSecret): Promise<HostState> {
    if ((state.lines('iptables') ?? state.lines('nft')) !== undefined) return state;
    if (!WANTS_PASSWORD.test(await this.run('LC_ALL=C sudo -k -n true 2>&1 || :'))) return state;
    const host = this.url.startsWith('ssh:') ? this.url.slice('ssh://'.length) : 'this machine';
    for (let attempt = 1; ; attempt++) {
      const again = attempt > 1 ? 'that was wrong; ' : '';
      const password = await ask(`${again}password for sudo on ${host}, to read its firewall (Enter skips it):`);
      if (!password) return state;
      const result = await this.readAsRoot(password);
      if (result instanceof HostState) return result;
      if (attempt === ATTEMPTS_MAX || !WRONG_PASSWORD.test(result)) {
        throw new UserError(EXIT.unreachable, `${this.url}: sudo refuses: ${lastLine(result)}`);
      }
    }
  }

  /** The state, or sudo's complaint. The password passes only through pipes, since printf is part of the shell. */
  private async readAsRoot(password: string): Promise<HostState | string> {
    const sudo = `LC_ALL=C sudo -S -p '' env SSH_CONNECTION="$SSH_CONNECTION" sh -c ${shellWord(HOST_SCRIPT)}`;
    const output = await this.run(`printf '%s\\n' ${shellWord(password)} | ${sudo} 2>&1 || :`);
    const hasRun = new RegExp(`^${STATE_HEADING} `, 'm').test(output);
    // Repeating a wrong password could lock the account.
    this.password = hasRun ? password : undefined;
    // A refusal quotes the whole command.
    return hasRun ? new HostState(this.url, output) : output.replace(/'\S*env SSH_CONNECTION=[^]*'/, 'sh');
  }

  private run(script: string): Promise<string> {
    const { url, seconds } = this;
    const [program, ...words] = this.command();
    const limits = { timeout: seconds * 1000, maxBuffer: STATE_MEGABYTES_MAX * 1_000_000 };
    return new Promise((resolve, reject) => {
      const { stdin } = execFile(program!, words, limits, (error, stdout, stderr) => {
        if (error === null) return resolve(stdout);
        const cause =
          error.code === 'ERR_CHILD_PROCESS_STDIO_MAXBUFFER'
            ? `it prints more than ${STATE_MEGABYTES_MAX} MB`
            : error.killed
              ? `it takes more than ${seconds} s, which --timeout changes`
              : lastLine(stderr) || printable(error.message);
        reject(new UserError(EXIT.unreachable, `${url}: the script that reads the host failed: ${cause}`));
      });
      // A broken pipe says less than the message that ssh ends with.
      stdin!.on('error', () => undefined).end(script);
    });
  }
}

const lastLine = (text: string): string => printable(text.trim().split('\n').at(-1)!);

// One host of a test's lab.

import { EXIT, UserError } from '@netreel/errors';
import type { Duration } from './duration.js';
import type { CommandFailed, Result } from './failures.js';

export interface CommandOptions {
  /** The virtual time in which the command must end. */
  readonly within?: Duration;
  /**
   * The names of the workloads whose data the command changes or ends on purpose. Their checks end before it. It must
   * keep all other data; `[]` says so for all.
   */
  readonly resets?: readonly string[];
  /** The name by which a measure reads the command's output. */
  readonly title?: string;
}

/** How a lab carries out the lines of its hosts. */
interface Typist {
  type(line: string, options: CommandOptions): Promise<Result>;
  failed(line: string, result: Result, since: number): CommandFailed;
  /** Work that nobody may wait for when the lab ends. */
  watched<T>(work: () => Promise<T>): Promise<T>;
  now(): number;
  socket(): Promise<string>;
}

/** A host of a lab: a machine with a Docker engine, or the router, which has none. */
export class Host {
  /** @internal */
  constructor(
    readonly name: string,
    private readonly typist: Typist,
  ) {}

  /**
   * Runs a shell line on the host, such as `docker ps -q | wc -l`, and returns its standard output. Throws
   * {@link CommandFailed} when it ends with another status than 0, or does not end `within` a span of virtual time.
   */
  run(line: string, options: CommandOptions = {}): Promise<string> {
    const { typist } = this;
    return typist.watched(async () => {
      const since = typist.now();
      const result = await typist.type(line, options);
      if (result.exit !== 0) throw typist.failed(line, result, since);
      return result.stdout;
    });
  }

  /** Runs a shell line on the host, and returns the result for any exit status. */
  try(line: string, options: CommandOptions = {}): Promise<Result> {
    return this.typist.watched(() => this.typist.type(line, options));
  }

  /**
   * The host's Docker socket, as `new Docker(await host.dockerode())` and other clients want it; it is there until the
   * lab ends. Real clients use the wall clock, so virtual time follows it from now on, and skips
   * ahead while a call waits. Such a lab is recorded like any other, but its seed alone does not reproduce it.
   */
  async dockerode(): Promise<{ readonly socketPath: string }> {
    return { socketPath: await this.typist.socket() };
  }

  /**
   * The same socket as variables of the environment, for programs and libraries that look there: `docker`,
   * testcontainers. `Object.assign(process.env, await host.environment())`.
   */
  async environment(): Promise<{ readonly [name: string]: string }> {
    return {
      DOCKER_HOST: `unix://${await this.typist.socket()}`,
      // The lab ends with all its containers, and what watches over them would have to be reached from outside.
      TESTCONTAINERS_RYUK_DISABLED: 'true',
      TESTCONTAINERS_HOST_OVERRIDE: '127.0.0.1',
    };
  }
}

/** @internal */
export function mustHaveDocker(host: string): void {
  if (host === 'router') throw new UserError(EXIT.wrong, 'the router is a machine without Docker; use a host');
}

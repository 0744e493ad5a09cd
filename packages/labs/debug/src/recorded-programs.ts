// The programs of a recorded run, as its records show them.

import { engineEvents } from '@netreel/engine/events';
import { EXIT, UserError } from '@netreel/errors';
import { serviceNamesOf } from '@netreel/host';
import { type Commit, type SimTime, formatTime, isRecord } from '@netreel/sim';
import { didYouMean } from '@netreel/text';

interface RecordedProgram {
  readonly host: string;
  readonly container: string;
  readonly program: string;
  /** Undefined if the program ran until the end of the run. */
  readonly endedAt: SimTime | undefined;
}

export interface Choice {
  readonly name: string;
  /** Whether a container is among the chosen ones. */
  fits(host: string, container: string): boolean;
}

export class RecordedPrograms {
  private readonly programs = new Map<string, RecordedProgram>();
  /** By `HOST/CONTAINER`, whether or not it ran Node.js: the names of its service. */
  private readonly containers = new Map<string, readonly string[]>();
  /** The containers of real programs, by the keys of `programs`. */
  private readonly real = new Map<string, string>();

  learn({ node: host, records }: Commit): void {
    for (const { at, body } of records) {
      if (isRecord(engineEvents, body, 'ContainerCreated'))
        this.containers.set(`${host}/${body.name}`, servicesOf(body));
      if (!isRecord(engineEvents, body, 'ProgramMarked')) continue;
      const { container, pid, program, ended, callNames } = body;
      if (callNames) this.real.set(`${host}/${container}/${pid}`, `${host}/${container}`);
      if (!isOfUser(program) || callNames) continue;
      this.programs.set(`${host}/${container}/${pid}`, { host, container, program, endedAt: ended ? at : undefined });
    }
  }

  /**
   * `name` is a container or a service, with an optional host in front. Throws if it matches no container, or if none
   * of its programs ran at `at` or later.
   */
  choose(name: string | undefined, at: SimTime): Choice {
    const programs = [...this.programs.values()];
    const known = [...new Set(programs.map(({ host, container }) => `${host}/${container}`))];
    if (name === undefined && known.length !== 1) {
      throw new UserError(
        known.length === 0 ? EXIT.missing : EXIT.wrong,
        known.length === 0
          ? 'no container of this run ran a Node.js program'
          : `choose a program with --program: ${this.listed()}`,
      );
    }
    const fits = (host: string, container: string): boolean => this.matches(name ?? known[0]!, host, container);
    const chosen = programs.filter(({ host, container }) => fits(host, container));
    if (
      chosen.length === 0
      && ![...this.containers.keys()].some((each) => fits(...(each.split('/') as [string, string])))
    ) {
      throw new UserError(
        EXIT.missing,
        `no container ${name} in this run${didYouMean(
          name!,
          programs.map(({ host, container }) => this.serviceOf(`${host}/${container}`) ?? container),
        )}; ${this.listed()}`,
      );
    }
    const ends = chosen.map(({ endedAt }) => endedAt ?? Infinity);
    if (chosen.length > 0 && Math.max(...ends) < at) {
      const last = chosen[ends.indexOf(Math.max(...ends))]!;
      throw new UserError(
        EXIT.missing,
        `${last.container}'s program ${last.program} had ended by then, at `
          + `${formatTime(last.endedAt!)}: choose an earlier moment`,
      );
    }
    return { name: name ?? known[0]!, fits };
  }

  /** Undefined where {@link choose} applies: if the name, or without one the run, has Node.js or no real program. */
  chooseReal(name: string | undefined): Choice | undefined {
    const fits = (host: string, container: string): boolean =>
      name === undefined || this.matches(name, host, container);
    const hosted = [...this.programs].flatMap(([key, program]) => (this.real.has(key) ? [] : program));
    const real = [...new Set(this.real.values())];
    if (hosted.some(({ host, container }) => fits(host, container))) return undefined;
    const chosen = real.filter((each) => fits(...(each.split('/') as [string, string])));
    const listed = `real programs ran in ${[...new Set(real.map((each) => this.serviceOf(each) ?? each))].join(', ')}`;
    if (name === undefined && chosen.length > 1)
      throw new UserError(EXIT.wrong, `choose a container with --program: ${listed}`);
    if (chosen.length > 0) return { name: name ?? chosen[0]!, fits };
    if (hosted.length > 0 || real.length === 0) return undefined;
    throw new UserError(EXIT.missing, `no real program ran in a container ${name}; ${listed}`);
  }

  private matches(name: string, host: string, container: string): boolean {
    return matchesName(name, host, container, this.containers.get(`${host}/${container}`) ?? []);
  }

  private serviceOf(placed: string): string | undefined {
    return this.containers.get(placed)?.[0];
  }

  private listed(): string {
    const placed = new Map(
      [...this.programs.values()].map(({ host, container }) => [`${host}/${container}`, container]),
    );
    const isClear = placed.size === new Set(placed.values()).size;
    const shown = new Set([...placed].map(([full, container]) => this.serviceOf(full) ?? (isClear ? container : full)));
    return shown.size === 0 ? 'none ran a Node.js program' : `Node.js programs ran in ${[...shown].join(', ')}`;
  }
}

/** Excludes Netreel's own programs, such as PostgreSQL. */
export const isOfUser = (program: string): boolean => !/^\/usr\/lib\/netreel\/|\.py$|^-c$/.test(program);

/** The names by which faults reach a container beside its own, such as `api` and `api.2`. */
export const servicesOf = ({ spec }: { readonly spec: unknown }): readonly string[] =>
  serviceNamesOf((spec as { readonly labels?: Readonly<Record<string, string>> }).labels ?? {});

/** The name `api` matches that container and each one of a service `api`; `host1/api` also names the host. */
export function matchesName(name: string, host: string, container: string, services: readonly string[]): boolean {
  const own = name.startsWith(`${host}/`) ? name.slice(host.length + 1) : name;
  return container === own || container.startsWith(`${own}.`) || services.includes(own);
}

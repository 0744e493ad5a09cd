// Deploys a project once, and asks each of its endpoints what it answers.

import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { runAndRecord } from '@netreel/lab';
import { composeElsewhere, readScenarioFile } from '@netreel/scenario';
import { sharing } from '@netreel/share';
import type { CaveatGroup } from '@netreel/views';
import type { StepResult } from '@netreel/world';
import type { CommandContext } from '../command/context.js';
import { type Answers, type Endpoint, pathsToTry, type Senders, urlOf } from './requests.js';

/** What a trial has found. */
export interface Trial {
  readonly run: string;
  /** What the first failed step of the deployment has printed. */
  readonly failure: string | undefined;
  readonly answers: ReadonlyMap<Endpoint, Answers>;
  readonly caveats: readonly CaveatGroup[];
}

/** The keys that a trial shares with the scenario that `init` writes. */
export interface Setting {
  readonly name: string;
  readonly compose: unknown;
  readonly images: unknown;
  readonly engine: string;
}

/** A server without a health check gets this many seconds to listen, and as many again to stop answering 5xx. */
const PATIENCE_SECONDS = 60;

/** `file`: the scenario from which the paths of `compose` count. The run is recorded. */
export async function tryProject(context: CommandContext, file: string, setting: Setting, senders: Senders,
  endpoints: readonly Endpoint[]): Promise<Trial> {
  mkdirSync(context.paths.home, { recursive: true });
  const folder = mkdtempSync(join(context.paths.home, 'init-'));
  const copy = join(folder, 'trial.yaml');
  const probes = endpoints.map((endpoint, place) => senders.step(endpoint, `sh -c '${probeOf(endpoint, place)}'`));
  try {
    writeFileSync(copy, JSON.stringify({ ...setting, name: `${setting.name}-init`, hosts: senders.hostCount,
      compose: composeElsewhere(setting.compose, file, copy),
      steps: [...senders.setUp(), ...probes.length === 0 ? [] : [{ together: probes }]] }));
    const { scenario, text } = readScenarioFile(copy, undefined, sharing(context));
    const results: StepResult[] = [];
    const { run, caveats = [] } = await runAndRecord(context, scenario, text,
      { notice: context.notice, result: (result) => { results.push(result); } });
    const { stepCount } = scenario.compose!;
    const failed = results.find(({ index, complaints }) => index < stepCount && complaints.length > 0);
    const printed = results.map(({ stdout }) => stdout).join('').split(/\r?\n/);
    return { run, caveats, failure: failed && withoutProgress(failed.stdout + failed.stderr),
      answers: new Map(endpoints.map((endpoint, place) => [endpoint, { accepts: printed.includes(`open ${place}`),
        paths: pathsToTry(endpoint).filter((path) => printed.includes(`good ${place} ${path}`)) }])) };
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

const withoutProgress = (text: string): string => text.replace(/^(?: \w+ \S+ {2}\w+|WARNING: .*)\r?\n/gm, '').trimEnd();

/** Prints `open N` if the endpoint accepts a connection, and `good N PATH` for each path with a status below 400. */
function probeOf(endpoint: Endpoint, place: number): string {
  const { host, port, isHttp, healthPath } = endpoint;
  const status = (path: string): string => `$(curl -s -m 5 -o /dev/null -w %{http_code} ${urlOf(endpoint, path)})`;
  const retried = (times: number, test: string): string => `for try in $(seq ${times}); do ${test}; sleep 1; done`;
  const paths = pathsToTry(endpoint);
  const connects = `nc -z -w 1 ${host} ${port}`;
  const opening = [retried(PATIENCE_SECONDS, `${connects} && break`), `${connects} || exit 0`, `echo open ${place}`];
  const warming = retried(isHttp === true ? PATIENCE_SECONDS : 2, `case ${status('/')} in [1-4]*) break;; esac`);
  // The search ends at the first good path, unless the health check's is still to come, or when HTTP is not spoken.
  const found = `echo good ${place} $path; test $path = ${healthPath ?? '$path'} && break`;
  const asking = `case ${status('$path')} in [1-3]*) ${found};; 0*) break;; esac`;
  const search = `for path in ${paths.join(' ')}; do ${asking}; done`;
  return [...opening, ...paths.length === 0 ? [] : [warming, search], 'exit 0'].join('; ');
}

// Where and when a failed check has gone wrong: the request, the command or the read whose mechanism is looked for.

import { LOST_WRITE } from '@netreel/checkers';
import { dockerWords } from '@netreel/host';
import { type Client, type Inquiry, readTarget } from '@netreel/reach';
import { MICROSECOND, NEVER, SECOND, type SimTime } from '@netreel/sim';
import {
  type FailedCheck,
  type SourceOf,
  TIMED_OUT_REASON,
  isSameStep,
  readLoad,
  spanOfCheck,
  spanOfPhase,
} from '@netreel/views';
import type { CommandStep, Scenario, StepResult } from '@netreel/world';

export type ExaminedCheck = Pick<FailedCheck, 'subject' | 'cause' | 'at' | 'container' | 'anomaly'>;

type Ran = StepResult & { readonly step: CommandStep };

/** Only a swarm's leader answers these commands of Docker. */
const OF_SWARM: ReadonlySet<string> = new Set(['service', 'stack', 'node', 'secret', 'config']);

/** Undefined if the check has no client. */
export function inquiryOf(
  check: ExaminedCheck,
  scenario: Scenario,
  results: readonly StepResult[],
): Inquiry | undefined {
  const { subject, container, at } = check;
  const commands = results.filter((each): each is Ran => each.step.kind === 'command');
  const workload = (name: string): Ran | undefined => commands.find(({ step }) => step.workload?.name === name);
  switch (subject.kind) {
    case 'step': {
      const own = commands.find((each) => isSameStep(each, subject.step));
      return own === undefined || subject.isOfLab ? undefined : ofCommand(own, commands);
    }
    case 'availability': {
      const wanted = scenario.availability?.find(
        ({ of, during }) => of === subject.workload && during === subject.during,
      );
      return wanted && ofLoad(workload(subject.workload), spanOfCheck(wanted, results), check.cause.id === 'too slow');
    }
    case 'measure': {
      const measure = scenario.measures?.find(({ name }) => name === subject.measure);
      const source = measure?.source as SourceOf | undefined;
      if (source?.kind !== 'workload' || (measure!.from ?? measure!.until) !== undefined) return undefined;
      const { during } = measure!;
      const span = during === undefined ? { from: 0, until: NEVER } : spanOfPhase(during, results);
      return ofLoad(workload(source.workload), span, false);
    }
    case 'workload':
      return ofLostWrites(check, workload(subject.workload));
    default:
      if (container === undefined || at === undefined) return undefined;
      return { kind: 'command', containers: [container], from: Math.max(0, at - SECOND), until: at, isLate: false };
  }
}

const clientOf = ({ step }: Ran): Client => ({ host: step.host, container: step.workload!.container });

function ofCommand({ step, startedAt, retriedAt, endedAt: until, exit }: Ran, all: readonly Ran[]): Inquiry {
  const words = dockerWords(step.command);
  const from = retriedAt ?? startedAt;
  const beside = all.filter(
    (each) => each.step.workload && each.step !== step && each.startedAt < until && each.endedAt > from,
  );
  return {
    kind: 'command',
    from,
    until,
    host: step.host,
    isShell: words === undefined,
    mentioned: step.command.split(/[^\w.-]+/),
    others: beside.map(clientOf),
    needsLeader: exit !== 0 && OF_SWARM.has(words?.[0]?.text ?? ''),
    isLate: exit !== 0,
  };
}

/** The first request of the longest series of failures. If none has failed, or speed is the matter, the slowest. */
function ofLoad(
  result: Ran | undefined,
  span: { from: SimTime; until: SimTime },
  isSlow: boolean,
): Inquiry | undefined {
  const record = result && readLoad(result.stdout);
  if (record === undefined || record.isSerial) return undefined;
  const sentAt = (place: number): SimTime => record.sentAt?.[place] ?? record.beganAt + place * record.intervalNs;
  let [slowest, worst, longest, series] = [-1, -1, 0, 0];
  record.requests.forEach((us, place) => {
    if (sentAt(place) < span.from || sentAt(place) >= span.until) return;
    series = us < 0 ? series + 1 : 0;
    if (series > longest) [longest, worst] = [series, place + 1 - series];
    if (us > (record.requests[slowest] ?? -1)) slowest = place;
  });
  const place = isSlow || worst < 0 ? slowest : worst;
  const us = record.requests[place];
  if (us === undefined) return undefined;
  const from = sentAt(place);
  const target = readTarget(record.target);
  return {
    kind: 'request',
    client: clientOf(result!),
    target: typeof target === 'string' || target.protocol === 'ping' ? undefined : target,
    from,
    until: from + (us < 0 ? record.timeoutNs : (us + 1) * MICROSECOND) + (record.slowNs ?? 0),
    isLate: us < 0 ? record.reasons[-1 - us] === TIMED_OUT_REASON : isSlow,
  };
}

function ofLostWrites({ anomaly }: ExaminedCheck, result: Ran | undefined): Inquiry | undefined {
  const read = anomaly?.kind === LOST_WRITE ? anomaly.operations.find(({ isWrong }) => isWrong) : undefined;
  if (read === undefined || result === undefined) return undefined;
  const since = anomaly!.lost?.from ?? result.calibratedAt ?? result.startedAt;
  return { kind: 'lost-writes', client: clientOf(result), from: read.start, until: read.end, since };
}

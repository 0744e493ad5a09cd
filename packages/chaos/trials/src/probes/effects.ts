// What the steps under `meanwhile` really did, and a digest by which two runs can be told apart.

import { createHash } from 'node:crypto';
import type { AnyRecord, SimTime } from '@netreel/sim';
import { isAnswerEvent } from '@netreel/world';
import type { Probe, ProbedLab } from './probe.js';

export interface Effects {
  /** For each fault under `meanwhile`: whether it met an operation, a packet or a running program. */
  readonly faults: readonly boolean[];
  /** When the commands under `meanwhile` began that have succeeded. */
  readonly commandsAt: readonly SimTime[];
  /** Of the number of frames, and of all that commands and programs have printed since the first of those steps. */
  readonly digest: string;
}

const isOutput = (event: AnyRecord): boolean =>
  event.type === 'OutputWritten' || event.type === 'AssertionReported' || isAnswerEvent(event);

/** A fault's rules have the ids `NAME` or `NAME/PART`. */
const faultNameOf = (ruleId: string): string => ruleId.split('/', 1)[0]!;

export function effectsProbe(lab: ProbedLab, _order: true): Probe<Effects> {
  const { scenario, world, maker, results, firstStepAt = 0 } = lab;
  const met = new Set<string>();
  const outputs = createHash('sha256');
  maker.onFaultMet = (ruleId) => met.add(faultNameOf(ruleId));
  return {
    watches: isOutput,
    see(node, { body, at }) {
      if (at >= firstStepAt && isOutput(body)) outputs.update(JSON.stringify([node, at, body]));
    },
    end: () => ({
      faults: (scenario.meanwhile ?? []).flatMap((step) =>
        step.kind === 'fault' ? step.rules.some(({ id }) => met.has(faultNameOf(id))) : [],
      ),
      commandsAt: results
        .filter(({ step, index, exit }) => step.kind === 'command' && index >= scenario.steps.length && exit === 0)
        .map(({ startedAt }) => startedAt),
      digest: outputs.update(String(world.frameCount)).digest('base64').slice(0, 16),
    }),
  };
}

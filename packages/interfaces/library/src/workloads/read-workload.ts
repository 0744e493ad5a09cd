// Reads the options of a workload as a step.

import { EXIT, UserError } from '@netreel/errors';
import { type ClientsPlan, dataSourceOf } from '@netreel/load';
import {
  StepReader,
  availabilityShape,
  checked,
  readAvailability,
  scenarioShape,
  workloadShape,
} from '@netreel/scenario';
import type { LabFold } from '@netreel/views';
import type { Availability, CommandStep } from '@netreel/world';
import type { PlannedLab } from '../options.js';
import { TestSource, asWritten, knownIn } from '../read-options.js';
import type { WorkloadOptions } from '../types/workload.js';
import type { OperationFunction } from '../workload.js';

export interface ReadWorkload {
  readonly step: CommandStep;
  /** Of a workload with operations. */
  readonly plan: ClientsPlan | undefined;
  /** By operation. If there are any, the step has no host. */
  readonly functions: ReadonlyMap<string, OperationFunction>;
  readonly availability: readonly Availability[];
  /** The step as a scenario has it, whose clients end after their final reads. */
  asInScenario(): CommandStep;
}

/** The reader of scenarios gets this empty file in place of a function or a model of the test. */
const OWN_FILE = 'test.js';

/** `number` tells it from earlier workloads of the same name. `tables` have the containers that it may name. */
export function readWorkload(
  options: WorkloadOptions,
  number: number,
  planned: PlannedLab,
  tables: LabFold,
): ReadWorkload {
  const { name = 'workload', model, availability = [], ...rest } = options;
  const loadedModel = typeof model === 'object' ? model : undefined;
  const functions = new Map<string, OperationFunction>();
  const keys = { ...rest, name, model: loadedModel ? OWN_FILE : model };
  const written = withoutFunctions(asWritten(workloadShape, keys, 'workload', ['availability']), functions);
  const isInTest = functions.size > 0;
  const source = new TestSource({ ...planned.written, availability }, loadedModel && { [OWN_FILE]: '' });
  const placed = tables
    .hosts()
    .flatMap((host) => [...host.tables.engine.containers.values()].map((each) => [each.name, host.name] as const));
  const newReader = (): StepReader => {
    const made = new StepReader(source, knownIn(planned.lab), planned.compose);
    for (const [container, host] of placed) made.containers.set(container, host);
    return made;
  };
  const reader = newReader();
  const { step, plan } = reader.readWorkload({ ...(isInTest && { from: 'router' }), ...written }, `${name}#${number}`);
  if (isInTest) checkFunctions(plan!, functions.size, options);
  const workload = {
    ...step.workload!,
    ...(isInTest && { source: dataSourceOf(plan!, undefined) }),
    ...(loadedModel && { check: { ...step.workload!.check!, loadedModel } }),
  };
  const wanted = [availability]
    .flat()
    .map((each) => ({ ...asWritten(availabilityShape, each, 'availability'), of: name }));
  const bounds = checked(source, ['availability'], scenarioShape.shape.availability, wanted);
  return {
    step: { ...step, workload, ...(isInTest && { host: '' }) },
    plan,
    functions,
    availability: readAvailability(source, bounds, [step], reader.workloads),
    asInScenario() {
      const own = newReader().readWorkload(written).step;
      return { ...own, workload: { ...own.workload!, ...(workload.check && { check: workload.check }) } };
    },
  };
}

function checkFunctions({ maintenance, operations }: ClientsPlan, count: number, { from }: WorkloadOptions): void {
  if (maintenance !== undefined)
    throw new UserError(EXIT.wrong, 'workload: maintenance runs in the lab, so no operation can be a function');
  if (count < operations.length || from !== undefined) {
    const problem = 'functions run in the test, so all operations must be functions, and from has no place';
    throw new UserError(EXIT.wrong, `workload: ${problem}`);
  }
}

/** Functions move to `functions`, and leave the name of a file in their place. */
function withoutFunctions(written: object, functions: Map<string, OperationFunction>): object {
  return Object.fromEntries(
    Object.entries(written).map(([key, value]: [string, unknown]) => {
      if (key === 'operations' || key === 'subscriptions') return [key, withoutFunctions(Object(value), functions)];
      const call = typeof value === 'function' ? value : (value as { call?: unknown } | null)?.call;
      if (typeof call !== 'function') return [key, value];
      functions.set(key, call as OperationFunction);
      return [key, { ...(call === value ? {} : (value as object)), call: OWN_FILE }];
    }),
  );
}

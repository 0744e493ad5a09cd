// A scenario that has run in this process, and the tables that its history folds to.

import { NodeMaker } from '@netreel/host';
import { copierOf } from '@netreel/lab';
import { type Target, readTarget, traceConnection } from '@netreel/reach';
import { readScenario } from '@netreel/scenario';
import { LabFold } from '@netreel/views';
import { ScenarioOperator, World } from '@netreel/world';

export function tracedLab(source: string | ReturnType<typeof readScenario>) {
  const scenario = typeof source === 'string' ? readScenario('trace.yaml', source) : source;
  const maker = new NodeMaker();
  maker.onFailure = ({ error }) => {
    throw error;
  };
  const fold = new LabFold(scenario.lab);
  const world = new World(scenario.lab, {
    become: (machine) => maker.become(machine),
    sink: ({ records }, node) => records.forEach((record) => fold.apply({ node, record })),
  });
  const operator = new ScenarioOperator(scenario);
  world.run(operator);
  expect(operator.results.flatMap(({ complaints, stderr }) => complaints.map((each) => each + stderr))).toEqual([]);
  const tables = copierOf(fold);
  const at = world.until;
  const trace = (from: string, target: string) =>
    traceConnection({ from, target: readTarget(target) as Target, at, tables });
  return { world, nodes: maker.nodes, results: operator.results, fold, tables, at, trace };
}

/** A scenario of commands on host1, unless they name another host or are steps of another kind. */
export function scenarioOf(head: string, lines: readonly string[]): string {
  const steps = lines.map((line) => {
    if (/^(fault|wait|lift):/.test(line)) return `  - ${line}\n`;
    const [, host = 'host1', command] = /^(?:(host\d): )?(.*)$/s.exec(line)!;
    return `  - { ${host}: ${JSON.stringify(command)}, expect: { exit: 0 } }\n`;
  });
  return `coordinator: false\n${head}\nsteps:\n${steps.join('')}  - wait: 3s\n`;
}

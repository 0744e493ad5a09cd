// netreel tour: the tour over processes, then the same run once more in this one process. Both histories have to be
// equal. It ends with the trace of a connection that the tour has broken, and a command for each use.

import { join, relative } from 'node:path';
import { netreelLine, runEmbedded, conductAndRecord, runAndRecord } from '@netreel/lab';
import { EXIT } from '@netreel/errors';
import { readScenarioFile } from '@netreel/scenario';
import { stepCountOf } from '@netreel/requests';
import { findServer } from '@netreel/runtime';
import { GROUPS } from '../../program/traits.js';
import { stepPrinter } from '../../report/steps.js';
import type { CommandContext } from '../context.js';
import { traceCommand } from '../diagnose/trace.js';

export async function tourCommand(context: CommandContext, asked?: 'embedded' | 'processes'): Promise<void> {
  const mode = asked ?? (findServer('redis') && findServer('nats') ? 'processes' : 'embedded');
  const { scenario, text } = readScenarioFile(join(context.paths.root, 'tour.yaml'));
  const { out } = context;
  const hosts = scenario.lab.nodes.filter((node) => node.kind === 'host').map((node) => node.name);
  out(mode === 'processes'
    ? `\nThe tour: ${hosts.join(', ')}, each in its own process, plus the overlay service and the conductor. ` +
      'NATS connects them, and Redis stores the history.\n'
    : `\nThe tour: ${hosts.join(', ')}, all in this one process` +
      `${asked === undefined ? ', since separate ones need redis-server and nats-server' : ''}.\n`);
  const printer = stepPrinter(context, stepCountOf(scenario));
  const outcome = mode === 'processes' ? await conductAndRecord(context, scenario, text, printer)
    : await runAndRecord(context, scenario, text, printer);
  out(`${printer.summary(outcome).join('\n')}\n`);

  out('\nThe same run once more, in one process, without any server …\n');
  const startedMs = Date.now();
  const again = await runEmbedded(scenario, outcome.run, undefined, () => undefined);
  const equal = again.history === outcome.history;
  out(`  ${mode === 'processes' ? 'in processes  ' : 'the first time'}  ${outcome.history}\n` +
    `  in one process  ${again.history}\n`);
  out(equal ? `✓ equal, byte for byte (${((Date.now() - startedMs) / 1000).toFixed(1)} s)\n`
    : '✗ the two histories differ\n');
  if (outcome.verdict === 'held' && equal) {
    await explainFailure(context, outcome.run);
    out(nextSteps(context.paths.root, outcome.run));
  }
  context.exit(outcome.verdict === 'held' && equal ? EXIT.held : EXIT.failed);
}

async function explainFailure(context: CommandContext, run: string): Promise<void> {
  const [from, target] = ['box1', 'container1'];
  context.out(`\nWhy does ${from} no longer reach ${target}?\n$ ${netreelLine('trace', from, target)}\n`);
  // The closed connection is intended, so it does not set the tour's exit status.
  await traceCommand({ ...context, exit: () => undefined }, from, target, { run });
}

function nextSteps(root: string, run: string): string {
  const example = (name: string): string => {
    const path = join(root, 'examples', name);
    return relative('.', path).startsWith('..') ? path : relative('.', path);
  };
  return `
See this run in a browser:
  ${netreelLine('console', run)}
${GROUPS.experiment}
  ${netreelLine('run', example('experiments/retry-storm.yaml'), '--html', 'storm.html')}
${GROUPS.drill}
  ${netreelLine('drill', example('rules/lost-write/netreel.yaml'), '--quick')}   # finds lost data in a minute or two
${GROUPS.replay}
  ${netreelLine('record', '--dir', example('incident'))}
${GROUPS.diagnose}
  ${netreelLine('trace', '--server', 'HOST')}   # needs a Docker host that you reach by SSH, and only reads it
`;
}

// Runs a scenario over node processes: reads it from the run's manifest, carries its commands out, grants windows.
// Prints a JSON line for every step that ended, for whatever the run waits for, for the end and for the verdict.

import { conductLiveLab, isOutcome } from '@netreel/lab';
import { HistoryDiffers, SERVICE_EXIT, serveConductor } from '@netreel/runtime';
import { readStoredScenario } from '@netreel/scenario';
import type { LabSpec } from '@netreel/sim';
import { ScenarioOperator } from '@netreel/world';
import { loadConfig } from './config.js';

const print = (line: object): void => { process.stdout.write(`${JSON.stringify(line)}\n`); };

void serveConductor(loadConfig, {
  operator: (manifest) => {
    const lab = manifest.lab as unknown as LabSpec;
    const operator = new ScenarioOperator(readStoredScenario('scenario', manifest.scenario, lab));
    operator.onResult = (result) => print({ result: { ...result, step: undefined } });
    return operator;
  },
  onWait: (wait) => print({ waits: wait?.reason ?? '', cause: wait?.cause }),
  onRestart: (reason) => print({ anew: reason }),
  conclude: async (context, operator, ending, { until, windows, grants, records, frames, repeats, freeWork }) => {
    operator.abandon(until);
    const ended = { ending, until, windows, grants, records, frames, repeats, freeWork };
    print({ ended });
    if (!context.config.givesVerdict) return undefined;
    return (await import('./verdict.js')).storeVerdict(context, operator, ended);
  },
  conductLive: (context, epoch) => conductLiveLab(context, epoch, print),
  report: (summary) => {
    if (!isOutcome(summary)) throw new HistoryDiffers('the run is over, but its summary in the journal is damaged');
    print(summary);
    return summary.verdict === 'held' ? SERVICE_EXIT.ended : SERVICE_EXIT.failed;
  },
});

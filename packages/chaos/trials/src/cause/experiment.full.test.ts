import { ScenarioData, scenarioOf } from '@netreel/scenario';
import { runTrial } from '../trial.js';
import { proveCauses } from './prove.js';

const scenario = scenarioOf(
  new ScenarioData(
    {
      name: 'ping',
      hosts: 2,
      steps: [
        { fault: { id: 'loss', loss: '100%', from: 'host2', for: '2s' } },
        { title: 'ping', host2: 'ping -c 1 -W 1 192.168.65.11' },
        { fault: { id: 'later', delay: '1ms', optional: true } },
      ],
    },
    {},
  ),
);
const failed = { name: 'step 2: ping', detail: '', at: runTrial(scenario).failures[0]!.at };

it('suspects no fault that began after a step had failed', () => {
  const { explained } = proveCauses({ scenario }, [failed]);
  expect(explained[0]!.cause).toMatchObject({ faults: ['loss'], suspects: [{ id: 'loss' }] });
});

it('names no cause of a failure that the unchanged repetition does not have', () => {
  expect(proveCauses({ scenario }, [{ ...failed, at: failed.at + 1 }])).toEqual({ explained: [{}], isCutShort: false });
});

it('names none without a budget, and says so', () => {
  expect(proveCauses({ scenario }, [failed], { cpuMs: 0, runWallMs: 0 })).toEqual({ explained: [], isCutShort: true });
});

import { ScenarioText, scenarioOf } from '@netreel/scenario';
import { runTrial } from '../trial.js';
import { proveCauses } from './prove.js';
import { repeat } from './repeat.js';
import { repeatingLab } from './shared-set-up.js';

const TEXT = `hosts: 2
steps:
  - host2: sleep 1
  - fault: { id: loss, loss: 100%, from: host2, for: 2s }
  - { title: ping, host2: ping -c 1 -W 1 192.168.65.11 }
  - fault: { id: later, delay: 1ms, optional: true }
`;
const scenario = scenarioOf(new ScenarioText('ping.yaml', TEXT));
const failed = { name: 'step 3: ping', detail: '', at: runTrial(scenario).failures[0]!.at };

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

it('gives a repetition from a shared set-up the result of one from the start', () => {
  const lab = repeatingLab();
  lab.setUp({ name: scenario.name, lab: scenario.lab, text: TEXT }, []);
  expect(lab.repeat({ off: [1] })).toEqual(repeat({ scenario }, { off: [1] }));
});

import { readScenario } from '@netreel/scenario';
import { ReportRedaction } from '@netreel/share';
import type { StepResult } from '@netreel/world';
import { plottedResult } from './step-results.js';

it('keeps the numbers of a replay whose packed form spells a secret', () => {
  // 1 ms, and then so many more that the difference is written as the password.
  const replay = `time,rtt\n0,1ms\n1s,${1 + parseInt('zq7xk', 36)}ms`;
  const steps = [{ host1: 'docker run -d -e POSTGRES_PASSWORD=zq7xk postgres' }, { fault: { replay } }];
  const scenario = readScenario('a.yaml', JSON.stringify({ hosts: 2, steps }));
  const [step, redaction] = [scenario.steps[1]!, new ReportRedaction(scenario)];
  expect(redaction.mask(step)).not.toEqual(step);
  expect(plottedResult({ step, stdout: '', stderr: '' } as StepResult, redaction).step).toEqual(step);
});

it('takes no packed number for a secret', () => {
  // The differences are written as `-w e`.
  const replay = 'time,rtt\n0,41ms\n1s,9ms\n2s,23ms';
  const scenario = readScenario('a.yaml', JSON.stringify({ hosts: 2, steps: [{ fault: { replay } }] }));
  expect(JSON.stringify(scenario.steps)).toContain(',-w,e');
  expect(new ReportRedaction(scenario).hasSecrets).toBe(false);
});

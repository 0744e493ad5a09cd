const assert = require('node:assert');
const { test } = require('node:test');
const { ScenarioFailed, openRun, runScenario } = require('netreel');

test('a recording shows the past', async () => {
  const { run } = await runScenario('partition-heals.yaml', { seed: 3 });
  assert.match(await openRun(run).at('2s').host('host1').run('docker network ls'), /overlay/);
});

test('a failed scenario throws', () => assert.rejects(runScenario('wrong-output.yaml'), ScenarioFailed));

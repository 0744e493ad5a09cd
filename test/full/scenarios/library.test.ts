// Scenarios that people read: lessons and Docker's specification hold, and each failure of the library happens
// where Docker's bug is in the lab, and does not where it is mended.

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { readScenarioFile } from '@netreel/scenario';
import { quirkNames } from '@netreel/sim';
import { runTrial } from '@netreel/trials';
import { describeInRelease, sample } from '../../support/extent.js';
import { askedScenario } from './asked.js';

const folder = join(__dirname, '../../../scenarios');
const filesIn = (part: string): string[] =>
  readdirSync(join(folder, part)).filter((name) => name.endsWith('.yaml')).sort();

describe('the gallery', () => {
  it.each(filesIn('gallery'))('%s teaches what it says', (name) => {
    expect(runTrial(askedScenario(join(folder, 'gallery', name)))).toMatchObject({ failures: [], missed: [] });
  });
});

describe("Docker's specification", () => {
  it.each(filesIn('specification'))('%s holds', (name) => {
    expect(runTrial(askedScenario(join(folder, 'specification', name)))).toMatchObject({ failures: [], missed: [] });
  });
});

describeInRelease('scenarios that other tests run over processes', () => {
  it.each(filesIn('../test/full/scenarios').map((name) => [name, join(__dirname, name)])
    .concat([['tour.yaml', join(folder, '..', 'tour.yaml')]]))('%s ends with hosts that agree', (_, path) => {
    expect(runTrial(askedScenario(path))).toMatchObject({ failures: [] });
  });
});

describe('the library of failures', () => {
  const stories = filesIn('failures');

  it.each(stories)('%s happens as told', (name) => {
    expect(runTrial(askedScenario(join(folder, 'failures', name)))).toMatchObject({ failures: [], missed: [] });
  });

  const bugs = stories.filter((name) => /^behaviour:/m.test(readFileSync(join(folder, 'failures', name), 'utf8')));

  const mendable = sample(bugs, ['F01-names-vanish-after-an-outage.yaml', 'F06-reused-address.yaml']);

  it.each(mendable)('%s does not happen once the bug is mended', (name) => {
    const { scenario } = readScenarioFile(join(folder, 'failures', name));
    const mended = { ...scenario, lab: { ...scenario.lab, fixed: quirkNames } };
    const { failures, missed } = runTrial(mended);
    expect([...failures, ...missed]).not.toEqual([]);
  });

  it('each names where people met it', () => {
    for (const name of stories) {
      expect(readFileSync(join(folder, 'failures', name), 'utf8')).toMatch(/^# [FA]\d+: .*\([\w./#, -]+#\d+/);
    }
  });

  it('the page lists each', () => {
    const page = readFileSync(join(folder, 'failures/README.md'), 'utf8');
    for (const name of stories) expect(page).toContain(`(${name})`);
  });
});

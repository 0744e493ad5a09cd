// Verdicts on saved facts. test/full/project/verdicts.test.ts has the projects, and keeps the facts true.

import { headlineOf, propertyRows } from '@netreel/drill';
import { SECOND } from '@netreel/sim';
import { judgeSaved, openFailuresOf } from '../../support/drill/saved-drills.js';

const judge = (name: string) => judgeSaved(`verdicts/${name}`);

it("a reason names its variant, unless that is the cell's own", () => {
  const [cell] = judgeSaved('harm/checked workload').cells;
  const others = cell!.variants!.map(({ action }) => action).filter((action) => action !== cell!.action);
  const named = propertyRows(cell!).flatMap(([, , reason]) => / \(when (.*)\)$/.exec(reason)?.[1] ?? []);
  expect(named).not.toEqual([]);
  expect(others).toEqual(expect.arrayContaining(named));
});

it.each([
  ['lost-write store', 'no-restart-policy worker'],
  ['lost-write store', 'no-restart-policy web'],
  ['lost-write store', 'no-restart-policy store'],
  ['lost-write archive', 'lost-write store'],
  ['changed-answer portal', 'lost-write store'],
])('to accept either of %s and %s leaves the other', (one, other) => {
  for (const open of [[one], [other], []]) {
    const drill = judge(`${one} and ${other} leave ${open.join() || 'none'}`);
    expect([openFailuresOf(drill), drill.cells[0]!.isAccepted]).toEqual([open, open.length > 0 ? undefined : true]);
  }
});

describe('a step that fails beside an accepted outage', () => {
  it('needs an acceptance of its own', () => {
    const drill = judge('open step');
    expect([openFailuresOf(drill), drill.findings[0]!.properties]).toEqual([['unexplained host1'], ['steps']]);
    expect(openFailuresOf(judge('accepted step'))).toEqual([]);
  });

  it('is a part of that outage if it passes after a restart', () => {
    const drill = judge('step in outage');
    expect([openFailuresOf(drill), drill.cells[0]!.verdicts.steps.state]).toEqual([[], 'unknown']);
  });
});

it('jobs that wait for a worker which stays down are not lost', () => {
  const drill = judge('waiting jobs');
  expect(openFailuresOf(drill)).toEqual(['no-restart-policy worker']);
  expect(drill.cells[0]!.verdicts).toMatchObject({ recovery: { state: 'failed' }, writes: { state: 'held' } });
});

it('writes that cannot be read back are neither kept nor lost', () => {
  const { findings, cells } = judge('rate limit');
  expect([findings, headlineOf(cells[0]!), cells[0]!.verdicts.writes.state]).toEqual([[], 'data unknown', 'unknown']);
});

describe.each(['HTTP writes', 'a checked workload'])('a worker that is stopped within a job, under %s', (load) => {
  it('is blamed for the jobs that it had taken', () => {
    expect(judge(`store queue early-ack under ${load}`).findings).toMatchObject([
      {
        rule: 'lost-job',
        service: 'worker',
        properties: ['writes'],
        impact: 'major',
        title: expect.stringContaining('takes a job off'),
      },
    ]);
  });

  it('is given the time until its jobs come again', () => {
    const { findings, cells } = judge(`store queue under ${load}`);
    expect(findings).toEqual([]);
    expect(cells[0]!.lateNs).toBeGreaterThan(180 * SECOND);
  });
});

it('the writes of a service that no page shows are unknown', () => {
  const { findings, cells } = judge('unread archive');
  expect([findings, cells[0]!.verdicts.writes.state]).toEqual([[], 'unknown']);
});

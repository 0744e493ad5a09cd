import { type CellFacts, judgeVariant, withContrast } from '@netreel/drill';
import { savedFacts } from '../../support/drill/examples.js';

function logging(saved: CellFacts, ...texts: string[]) {
  const container = saved.run.containers.find(({ service }) => service === 'worker')!.name;
  const logs = texts.map((text) => ({ at: saved.run.faultAt, container, text, count: 1 }));
  const facts = { ...saved, run: { ...saved.run, logs } };
  return { ...judgeVariant(facts), facts };
}

it('a line that a passing run has too is no evidence', () => {
  const { failing, mended } = savedFacts('dead-consumer');
  const failed = failing
    .map((each) => logging(each, 'error: giving up', 'error: lost 17'))
    .find(({ causes }) => causes.length > 0)!;
  const evidenceBeside = (text: string) =>
    withContrast([[failed], [logging(mended[0]!, text)]])[0]![0]!.causes[0]!.evidence.at(-1);
  expect(evidenceBeside('ready')).toContain('error: lost 17');
  expect(evidenceBeside('error: lost 4')).toContain('error: giving up');
});

// The reference of `drill --json` names every field that the saved facts give rise to.

import { findingsOf, judgeVariant } from '@netreel/drill';
import { EXAMPLE_IDS, savedFacts } from '../../support/drill/examples.js';
import { code, pageText } from '../../support/markdown.js';

it('the page has each field of cells, their requests and findings', () => {
  const objects = EXAMPLE_IDS.flatMap((id) => {
    const variants = savedFacts(id).failing.map(judgeVariant);
    const cells = variants.map(({ cell }) => cell);
    return [...cells, ...cells.flatMap(({ requests }) => requests), ...findingsOf(variants)];
  });
  const fields = new Set(objects.flatMap((each) => Object.keys(each)));
  const page = pageText('docs/reference/drill-json.md');
  expect(fields.size).toBeGreaterThan(40);
  expect([...fields].filter((field) => !page.includes(code(field)))).toEqual([]);
});

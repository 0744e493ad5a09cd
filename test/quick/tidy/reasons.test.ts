// Every reason for which a kernel drops a packet has a sentence.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { LOSS_SENTENCES } from '../../../packages/cluster/reach/src/explain/reasons.js';
import { ROOT } from '../../support/command.js';

it('the sentences cover the drop reasons', () => {
  const [union] = /type DropReason =[^;]*/.exec(readFileSync(join(ROOT, 'packages/linux/kernel/src/drop.ts'), 'utf8'))!;
  const reasons = [...union.matchAll(/'([\w-]+)'/g)].map(([, reason]) => reason);
  expect(Object.keys(LOSS_SENTENCES).sort()).toEqual([...reasons, 'unanswered'].sort());
});

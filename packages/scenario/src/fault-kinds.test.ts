import { isAboutTraffic } from '@netreel/host';
import { parse } from 'yaml';
import { FAULT_TABLE } from './fault-kinds.js';
import { faultError, rulesOf } from './fault-rules.js';
import { faultShape } from './fault-shape.js';
import { knownOf } from './read.js';

const known = knownOf(['host1', 'host2', 'host3']);
const written = (text: string) => faultShape.parse(parse(`{ ${text} }`));

it.each(Object.entries(FAULT_TABLE))('the example of %s is valid, and nodes agree on its scope', (name, row) => {
  const fault = written(`${name}: ${row.example}`);
  expect(faultError(fault, known)).toBeUndefined();
  expect([...new Set(rulesOf(fault, 'f', known).map(isAboutTraffic))])
    .toEqual([row.scope === 'underlay' || row.scope === 'traffic']);
});

it('orders the rules of a combined fault by scope, then by container, then by kind', () => {
  const fault = written('dns: slow, pause: host3, delay: 1s, loss: 1%, container: [a, b], partition: [host1, host2]');
  expect(rulesOf(fault, 'f', known).map(({ id }) => id))
    .toEqual(['f/0-1', 'f/1-0', 'f/loss', 'f/delay', 'f/loss-2', 'f/delay-2', 'f/pause', 'f/dns']);
});

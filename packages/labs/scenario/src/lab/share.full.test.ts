import { readScenario } from '../index.js';

it('reads back what a recorded run keeps of shared folders', () => {
  const shared = [
    { path: '/shop', source: '/home/ann/shop', digest: 'a'.repeat(64), parts: ['b'.repeat(64)] },
    { path: '/old', digest: 'c'.repeat(64), parts: [] },
  ];
  const text = JSON.stringify({ name: 'kept', hosts: 1, shared, steps: [{ wait: '1s' }] });
  expect(readScenario('kept', text).lab.sharedFolders).toEqual(shared);
});

import { inheritedNodeFlags } from './node-flags.js';

it.each([
  [['-e', 'start()']],
  [['--eval=start()']],
  [['-p', '-e', 'start()']],
  [['--input-type', 'module', '--print', 'start()']],
  [['--input-type=module', '-pe', 'start()']],
])('passes on the options around the script %j', (script) => {
  expect(inheritedNodeFlags(['--jitless', ...script, '-r', './a.cjs'])).toEqual(['--jitless', '-r', './a.cjs']);
});

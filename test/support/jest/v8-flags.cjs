// V8's flags for jest's workers and for warm processes. The tests leave no core idle, so CPU time is what counts.
'use strict';

exports.V8_FLAGS = [
  // As in the launcher: simulations allocate many short-lived objects.
  '--max-semi-space-size=64',
  '--single-threaded-gc',
  // Node.js 20 optimises functions early, many of which never repay it.
  ...(process.versions.node.startsWith('20.') ? ['--interrupt-budget=700000'] : []),
];

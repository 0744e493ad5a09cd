// V8's flags for jest's workers and for warm processes. The tests leave no core idle, so CPU time is what counts.
'use strict';

exports.V8_FLAGS = [
  // As in the launcher: simulations allocate many short-lived objects.
  '--max-semi-space-size=64',
  '--single-threaded-gc',
  // As in the launcher: V8 would collect a worker's whole heap after each 64 MB of new buffers.
  ...(process.versions.node.startsWith('26.') ? ['--external-memory-accounted-in-global-limit'] : []),
];

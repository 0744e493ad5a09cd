// Prints what could tell a program of the process that runs the lab.
const http = require('node:http');
const { performance } = require('node:perf_hooks');
const util = require('node:util');
const v8 = require('node:v8');
const vm = require('node:vm');

const keys = Array.from({ length: 20 }, (_, index) => ({ index }));
const answerTo = (headerBytes) =>
  new Promise((done) => {
    const server = http
      .createServer((_request, response) => response.end())
      .listen(0, () => {
        http.get(
          { port: server.address().port, agent: false, headers: { large: 'x'.repeat(headerBytes) } },
          (response) => {
            done(response.resume().statusCode);
            server.close();
          },
        );
      });
  });

const PROBES = {
  'options': () => [Error.stackTraceLimit, typeof globalThis.gc, http.maxHeaderSize, v8.cachedDataVersionTag()],
  'headers': async () => [await answerTo(8000), await answerTo(20_000)],
  'loop': () => performance.nodeTiming.uvMetricsInfo,
  'weak map': () => util.inspect(new WeakMap(keys.map((key) => [key, 1])), { showHidden: true, maxArrayLength: 3 }),
  'heap': () => [v8.getCppHeapStatistics?.(), require('node:crypto').secureHeapUsed()],
  'profiler': () => new v8.GCProfiler().start(),
  'measured heap': () => vm.measureMemory(),
  'FIPS': () => require('node:crypto').setFips(true),
  'engine': () => require('node:crypto').setEngine('none'),
  'call sites': () => util.getCallSites?.(100),
  'trace in a context': () => vm.runInNewContext('Error.stackTraceLimit = 100; new Error().stack'),
  'trace of C++': () => Buffer.alloc(1).latin1Slice(5, 9),
};

(async () => {
  for (const [name, probe] of Object.entries(PROBES)) {
    try {
      console.log(`${name}: ${JSON.stringify(await probe())}`);
    } catch (error) {
      console.log(`${name}: ${error.code === 'ERR_OUT_OF_RANGE' ? error.stack : error.code}`);
    }
  }
})();

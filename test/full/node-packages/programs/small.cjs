// Packages that log, wait, check and compute.
const assert = require('node:assert/strict');
const { readFileSync, writeFileSync } = require('node:fs');
const check = require('./check.cjs');

check({
  'winston': async () => {
    const { createLogger, format, transports } = require('winston');
    const file = new transports.File({ filename: '/tmp/winston' });
    const log = createLogger({ format: format.json(), transports: [file] });
    log.info('a line').end();
    await new Promise((done) => {
      log.on('finish', () => setTimeout(done, 100));
    });
    assert.equal(readFileSync('/tmp/winston', 'utf8'), '{"level":"info","message":"a line"}\n');
  },
  'dotenv': () => {
    writeFileSync('/tmp/.env', 'WORDS="two words"\n');
    require('dotenv').config({ path: '/tmp/.env', quiet: true });
    assert.equal(process.env.WORDS, 'two words');
  },
  'bcryptjs': async () => {
    const { compare, hash } = require('bcryptjs');
    assert.equal(await compare('word', await hash('word', 6)), true);
  },
  'node-cron': async () => {
    const { schedule } = require('node-cron');
    await new Promise((done) => {
      const task = schedule('*/5 * * * * *', () => done(task.stop()));
    });
    assert.equal(new Date().getSeconds() % 5, 0);
  },
  'p-queue': async () => {
    const { default: Queue } = await import('p-queue');
    const from = Date.now();
    await new Queue({ interval: 1000, intervalCap: 2 }).addAll(Array(6).fill(async () => 1));
    assert.ok(Date.now() - from >= 2000);
  },
  'opossum': async () => {
    const breaker = new (require('opossum'))(
      async () => {
        throw new Error('no');
      },
      { errorThresholdPercentage: 1 },
    );
    await assert.rejects(breaker.fire(), /no/);
    assert.equal(breaker.opened, true);
    breaker.shutdown();
  },
  'rxjs': async () => {
    const { interval, lastValueFrom, take, toArray } = require('rxjs');
    assert.deepEqual(await lastValueFrom(interval(100).pipe(take(3), toArray())), [0, 1, 2]);
  },
  'prom-client': async () => {
    const { collectDefaultMetrics, register } = require('prom-client');
    collectDefaultMetrics();
    assert.match(await register.metrics(), /process_cpu_seconds_total/);
  },
});

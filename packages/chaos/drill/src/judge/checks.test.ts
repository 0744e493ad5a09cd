import { COPIES_DIFFER, LOST_WRITE } from '@netreel/checkers';
import { SECOND } from '@netreel/sim';
import type { FailedCheck } from '../facts/facts.js';
import { judgeHistories, judgeSteps } from './checks.js';
import { factsOf, requests, runOf, verdictOf } from './testing.js';

describe('steps', () => {
  const failedChecks = [{ check: 'host1: ./smoke-test', detail: 'exit status 1' }];

  it('hold if none fails', () => {
    expect(verdictOf(judgeSteps, {})).toEqual({ steps: 'held' });
  });

  it('fail with one of them', () => {
    expect(verdictOf(judgeSteps, { run: { failedChecks } })).toEqual({ steps: 'failed', failures: ['check'] });
  });

  it('are unknown if one passes only after a restart, which shows an outage', () => {
    const history = { run: { failedChecks }, restarted: ['web'], prolonged: runOf({}) };
    expect(verdictOf(judgeSteps, history)).toEqual({ steps: 'unknown', recovery: 'failed', failures: ['check'] });
  });
});

describe('the history of a checked workload', () => {
  const history = { check: 'no-lost-writes', client: 'router', settledAt: 27 * SECOND };
  const usual = { workloads: [{ ...requests('....................'), history }] };
  const unread: FailedCheck = { check: 'no-lost-writes of visits', detail: '', kind: 'workload', workload: 'visits' };
  const lost = { failedChecks: [{ ...unread, anomaly: LOST_WRITE }] };
  const differing = { failedChecks: [{ ...unread, anomaly: COPIES_DIFFER }] };
  const unsettled = {
    workloads: [
      { ...usual.workloads[0]!, history: { ...history, unsettled: 'not settled: the copies still changed' } },
    ],
    failedChecks: [unread],
  };

  it.each([
    ['holds without an anomaly', {}, { writes: 'held', responses: 'held' }],
    ['fails with a lost write', { run: lost }, { writes: 'failed', responses: 'held', failures: ['check'] }],
    ['holds if the write comes late', { run: lost, prolonged: runOf(usual) }, { writes: 'held', responses: 'held' }],
    ['is unknown without a final read', { run: { failedChecks: [unread] } }, { writes: 'unknown' }],
    ['fails with copies that differ', { run: differing }, { writes: 'failed', responses: 'held', failures: ['check'] }],
    ['fails if it never settles', { run: unsettled }, { recovery: 'failed', writes: 'unknown', failures: ['check'] }],
  ])('%s', (_, given, verdict) => {
    expect(verdictOf(judgeHistories, { usual, ...given })).toEqual(verdict);
  });

  it.each([lost, differing, unsettled])('is late until the last change that a longer wait sees', (run) => {
    const facts = factsOf({ usual, run, prolonged: runOf(usual) });
    expect(judgeHistories(facts)).toMatchObject({ symptoms: [], lateNs: 7 * SECOND });
  });

  it('fails no step by not settling', () => {
    expect(verdictOf(judgeSteps, { usual, run: unsettled })).toEqual({ steps: 'held' });
  });
});

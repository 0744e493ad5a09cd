// The drill's judges and rules, on saved facts. test/full/project/rules.test.ts keeps those true.

import { type CellFacts, RULES, findingsOf, hasFailed, judgeVariant, supersedes } from '@netreel/drill';
import { EXAMPLE_IDS, exampleOf, savedFacts } from '../../support/drill/examples.js';
import { judgeSaved } from '../../support/drill/saved-drills.js';

const rulesOf = (facts: CellFacts) => judgeVariant(facts).causes.map(({ rule }) => rule);
const failedFacts = (id: string) => savedFacts(id).failing.find((facts) => rulesOf(facts).includes(id))!;
const withRun = (facts: CellFacts, change: Partial<CellFacts['run']>) => ({
  ...facts,
  run: { ...facts.run, ...change },
});

function accepting(facts: CellFacts, rule: string, service: string, more = {}): CellFacts {
  return { ...facts, plan: { ...facts.plan, accepted: [{ rule, service, reason: 'known', ...more }] } };
}

function withContainer(facts: CellFacts, service: string, change: object): CellFacts {
  return withRun(facts, {
    containers: facts.run.containers.map((each) => (each.service === service ? { ...each, ...change } : each)),
  });
}

function withFailingRequests(facts: CellFacts): CellFacts {
  return withRun(facts, {
    workloads: facts.run.workloads.map(({ load, ...rest }) => ({
      ...rest,
      load: { ...load!, reasons: ['HTTP 500'], requests: load!.requests.map(() => -1) },
    })),
  });
}

const EXITED = { status: 'exited', exitCode: 1, restartPolicy: 'no' };

it('every rule has a pair of projects, and supersedes only other rules', () => {
  expect(RULES.map(({ id }) => id)).toEqual(EXAMPLE_IDS);
  expect(EXAMPLE_IDS).toEqual(expect.arrayContaining(RULES.flatMap((each) => each.supersedes ?? [])));
  expect(EXAMPLE_IDS.filter((id) => supersedes(id, id))).toEqual([]);
});

it('a failure that no rule knows has evidence and no remedy', () => {
  const { findings } = judgeSaved('findings/unexplained');
  expect(findings).toMatchObject([{ rule: 'unexplained' }]);
  expect(findings[0]!.evidence).toContain('shop-web-1 logs: error: giving up');
  expect(findings[0]!.location).toBeUndefined();
  expect(findings[0]).not.toHaveProperty('remedy');
});

describe.each(EXAMPLE_IDS)('%s', (rule) => {
  const { service, evidence } = exampleOf(rule);

  it('is the only finding of its project', () => {
    const findings = findingsOf(savedFacts(rule).failing.map(judgeVariant));
    expect(findings).toMatchObject([{ rule, service }]);
    expect(findings[0]!.evidence.join('\n')).toContain(evidence);
    const [{ severity, title, override }] = findings as [(typeof findings)[0]];
    expect({ severity, title, override }).toMatchSnapshot();
  });

  it('leaves the mended project without findings', () => {
    const { mended } = savedFacts(rule);
    expect(mended).not.toHaveLength(0);
    expect(mended.flatMap(rulesOf)).toEqual([]);
  });

  it('can be accepted', () => {
    const judged = savedFacts(rule).failing.map((facts) => judgeVariant(accepting(facts, rule, service)));
    expect(findingsOf(judged)).toMatchObject([{ rule, accepted: 'known' }]);
    expect(judged.filter(({ cell }) => hasFailed(cell) && !cell.isAccepted)).toEqual([]);
  });
});

it('a connection to another port of an old address is not meant for the server that has left', () => {
  const facts = failedFacts('stale-address');
  const flows = facts.run.flows.map((flow) => ({ ...flow, port: 9100 }));
  expect(rulesOf(withRun(facts, { flows }))).not.toContain('stale-address');
});

describe('the sentences of trace', () => {
  const evidenceOf = (facts: CellFacts) => judgeVariant(facts).causes.flatMap(({ evidence }) => evidence);
  const lookup = { title: 'shop-web-1 looks up db', client: 'web', cause: 'db is not running' };
  const request = { title: 'the router → 192.168.65.11:80/tcp', target: '192.168.65.11', cause: 'nothing listens' };

  it.each([
    ['stale-address', /^shop-web-1 → 172\.18\.0\.2:\d+\/tcp: \w/m],
    ['lost-namespace', /: shop-app-1 is still in the old network namespace of shop-vpn-1/],
    ['docker-bug', /^shop_web\.1 looks up api: shop_api\.1 is on host2, but host1 has not /m],
  ])('are evidence of %s', (rule, sentence) => {
    expect(evidenceOf(failedFacts(rule)).join('\n')).toMatch(sentence);
  });

  it('are evidence of an unexplained outage, unless the flow fails without the fault too', () => {
    const facts = withRun(withFailingRequests(failedFacts('duplicate-write')), { failedFlows: [request, lookup] });
    const quoted = (each: CellFacts) => evidenceOf(each).filter((line) => /looks up|→/.test(line));
    expect(quoted(facts)).toEqual([`${lookup.title}: ${lookup.cause}`]);
    const control = { ...facts.control, failedFlows: [lookup] };
    expect(quoted({ ...facts, control })).toEqual([`${request.title}: ${request.cause}`]);
  });
});

it('a rule warns in a cell that passes, and its finding is a failure if another cell fails', () => {
  const facts = failedFacts('lost-namespace');
  const passing = judgeVariant(withRun(facts, { workloads: facts.control.workloads }));
  expect(passing).toMatchObject({
    cell: { state: 'unaffected' },
    causes: [{ rule: 'lost-namespace', severity: 'warning' }],
  });
  expect(findingsOf([passing, judgeVariant(facts)])).toMatchObject([{ severity: 'failure' }]);
});

it('a sidecar is not blamed while the owner of its network is down', () => {
  expect(rulesOf(withContainer(failedFacts('lost-namespace'), 'vpn', EXITED))).toEqual(['no-restart-policy']);
});

it.each(['data-outside-volume', 'duplicate-write'])('%s does not explain an outage', (rule) => {
  expect(rulesOf(withFailingRequests(failedFacts(rule)))).toEqual(expect.arrayContaining(['unexplained', rule]));
});

describe('an accepted finding', () => {
  it('hides no failure of a service that does not depend on it', () => {
    const facts = withContainer(failedFacts('dead-consumer'), 'web', EXITED);
    expect(rulesOf(facts)).toEqual(['no-restart-policy']);
    const accepted = accepting(facts, 'no-restart-policy', 'web');
    expect(rulesOf(accepted)).toEqual(['dead-consumer', 'no-restart-policy']);
    expect(judgeVariant(accepted).cell.isAccepted).toBeUndefined();
  });

  it('hides no failing requests that do not reach its service', () => {
    const facts = withFailingRequests(failedFacts('dead-consumer'));
    expect(rulesOf(accepting(facts, 'dead-consumer', 'worker'))).toContain('unexplained');
  });

  it.each([
    ['crash-loop', 'web', { faults: ['kill'] }, true],
    ['crash-loop', 'web', { faults: ['disk'] }, undefined],
    ['crash-loop', 'db', {}, undefined],
    ['unexplained', 'web', {}, undefined],
  ])('needs its rule, service and column: %s, %s, %j', (rule, service, more, isAccepted) => {
    const facts = accepting(failedFacts('crash-loop'), rule, service, more);
    expect(judgeVariant(facts).cell.isAccepted).toBe(isAccepted);
  });
});

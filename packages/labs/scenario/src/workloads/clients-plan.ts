// A workload with operations: its keys in a scenario, and the plan and the check that follow from them.

import { flawOfLine } from '@netreel/host';
import {
  CONCURRENCY_MAX,
  type ClientsPlan,
  FINAL_READ,
  MAINTENANCE,
  type OperationPlan,
  type Transport,
  usesPlaceholder,
} from '@netreel/load';
import { SECOND } from '@netreel/sim';
import {
  CHANGES,
  type ChangeName,
  type CheckName,
  DATA_TYPES,
  type DataTypeName,
  WORKLOAD_CHECKS,
  hasResult,
  leavesChange,
} from '@netreel/checkers';
import type { WorkloadCheck } from '@netreel/world';
import { z } from 'zod';
import { clientSessionShape } from './client-session-shape.js';
import { groupShape } from './group-shape.js';
import { maintenanceOf, maintenanceShape } from './maintenance-shape.js';
import { type GivenOperation, type WrittenOperation, operationShape, transportOf } from './operation-shape.js';
import { checkPair, holdKeys, holdOf } from './paired-operations.js';
import { patterns } from './request-shape.js';
import { type WrittenPauses, pausesOf } from './pause-shape.js';
import { type Mistake, SessionReader, type WrittenSession } from './session-plan.js';
import { FeedReader, subscriptionsShape } from './subscriptions-shape.js';
import { listsOf, promisedLevelOf, transactionOperationsOf, transactionsShape } from './transactions-shape.js';
import { boundsProblem, duration, flag, oneOf, text, whole, word } from '../values.js';

const CLIENTS_MAX = 100;
const KEYS_MAX = 1000;
export const RECOVER_NS = 30 * SECOND;
/** Longer than the failovers of common servers take with their default settings. */
const SETTLE_NS = 30 * SECOND;
const SESSION_KEYS = ['setup', 'login', 'cookies', 'secrets'] as const;

const operation = (description: string) => operationShape.optional().describe(description);
const keyName = text.refine((name) => /^[\w.:/-]+$/.test(name), 'a key consists of letters, digits and . : / - _');

/** The keys that only a workload with operations has. */
export const clientsKeys = {
  'read': operation('Returns the value of $key, all its values, or the balances of all accounts'),
  ...(Object.fromEntries(
    Object.entries(CHANGES).map(([name, { description }]) => [name, operation(description)]),
  ) as Record<ChangeName, ReturnType<typeof operation>>),
  [FINAL_READ]: operation("Takes the place of read after the work, and returns the data of $target's own replica"),
  'maintenance': maintenanceShape
    .optional()
    .describe('Operations that must keep the data, such as a vacuum. A further client runs them in turn, one a second'),
  'calibrate': flag
    .optional()
    .describe('One client proves the operations before the work (default: true), except under liveness'),
  'session': clientSessionShape
    .optional()
    .describe('A client program that keeps running, or a postgres:// or mysql:// URL. Operations are lines to it'),
  'transactions': transactionsShape.optional().describe('Transactions that read lists and append to them'),
  'subscriptions': subscriptionsShape
    .optional()
    .describe('Publishers and readers of a watch, a log or an event stream'),
  'group': groupShape
    .optional()
    .describe('The targets are the members of one replicated server, between which clients fail over'),
  'leader': operation('With group: succeeds only if $target is the leader (default: the member that takes the writes)'),
  'operations': z
    .record(z.string().regex(/^[a-zA-Z][\w-]*$/, 'expected a name such as enqueue'), operationShape)
    .optional()
    .describe('Further operations by name, for a model'),
  'model': word.optional().describe('FILE.js or FILE.ts#EXPORT beside the scenario, with initial and step'),
  'check': oneOf(WORKLOAD_CHECKS)
    .optional()
    .describe('What the history must be (default: follows from the operations)'),
  'total': z
    .number()
    .optional()
    .describe('For conserved-sum: the sum of all balances (default: that of the first read)'),
  'tolerated-loss': duration
    .optional()
    .describe('For no-lost-writes: a fault may take the acknowledged writes of less than this time (default: 0s)'),
  ...holdKeys,
  'keys': whole(1, KEYS_MAX)
    .or(z.array(keyName).min(1).max(KEYS_MAX))
    .optional()
    .describe('The number of keys or accounts, counted from 1, or their names (default: 1; 3 for transactions)'),
  'clients': whole(1, CONCURRENCY_MAX)
    .optional()
    .describe('How many clients work at once (default with operations: 5). Without operations they replace rate'),
  'failed': patterns.optional().describe('For all operations: responses which mean that it certainly had no effect'),
  'encoding': oneOf(['plain', 'base64']).optional().describe('How keys and values are sent and read (default: plain)'),
  'recover': duration.optional().describe('How long the first and the final reads are retried (default: 30s)'),
  'settle': duration
    .optional()
    .describe('How long all replicas must stay the same after the last step and the last fault (default: 30s)'),
};

type Written = z.output<z.ZodObject<typeof clientsKeys>>
  & WrittenSession & {
    readonly 'name': string;
    readonly 'for': number;
    readonly 'timeout': number;
    readonly 'to'?: readonly string[] | undefined;
    readonly 'pause'?: WrittenPauses | undefined;
    readonly 'via'?: readonly string[] | undefined;
    readonly 'keep-alive'?: boolean | undefined;
  };

/** The keys of a workload that hold one operation each. */
export const OPERATION_KEYS: readonly string[] = ['read', ...Object.keys(CHANGES), 'leader', FINAL_READ];

/** `intervalNs`: from one operation of any client to the next, on average. */
export function clientsPlanOf(stated: Written, intervalNs: number, mistake: Mistake): ClientsPlan {
  const data = dataTypeOf(stated, mistake);
  const feed = stated.subscriptions && new FeedReader({ ...stated, subscriptions: stated.subscriptions }, mistake);
  const written: Written = feed?.isBase64 ? { ...stated, encoding: 'base64' } : stated;
  const { name, group, transactions, keys: given = 1, clients = group ? 1 : 5, to: targets = [] } = written;
  if (clients > CLIENTS_MAX) throw mistake(['clients'], boundsProblem(clients, 1, CLIENTS_MAX));
  const lists = transactions && listsOf(written.keys, Math.ceil(written.for / Math.max(1, intervalNs)), mistake);
  const keys = typeof given === 'number' ? numbered(lists?.count ?? given) : [...new Set(given)];
  const { changes, spansKeys } = DATA_TYPES[data];
  if (spansKeys && keys.length < 2) {
    const [change] = Object.keys(changes) as [string];
    throw mistake([change], `${change} needs two or more ${data}: keys: 4, or keys: [alice, bob]`);
  }
  const plan = {
    name,
    data,
    targets,
    keys,
    ...(lists && { activeKeys: lists.active }),
    clients,
    roundNs: Math.max(1, intervalNs) * clients,
    forNs: written.for,
    timeoutNs: written.timeout,
    recoverNs: written.recover ?? RECOVER_NS,
    // A cache may change by itself, and need not agree with its replicas.
    settleNs: written.settle ?? (written.check === 'liveness' && !group ? 0 : SETTLE_NS),
    isBase64: written.encoding === 'base64',
    ...holdOf(written, data, mistake),
  };
  const own = feed?.operations ?? operationsOf(written);
  const sessions = hasSessions(written, own) ? new SessionReader(written, 'operations', mistake) : undefined;
  const planOf = ({ path, type, given: each }: GivenOperation, defaults: Written): OperationPlan => {
    const isMaintenance = path[0] === MAINTENANCE;
    let found = operationPlanOf(type === FINAL_READ ? 'read' : type, each, defaults, data);
    if (sessions !== undefined && typeof found !== 'string' && found.transport.kind === 'http') {
      const before = sessions.sequence([...path, 'before'], each.before ?? [], found.transport);
      found = { ...found, transport: { ...found.transport, before } };
    }
    const problem = typeof found === 'string' ? found : problemOf(found, plan);
    if (problem !== undefined) throw mistake(path, problem);
    return { ...(found as OperationPlan), ...((type === FINAL_READ || isMaintenance) && { type, weight: 0 }) };
  };
  const planIn = (each: GivenOperation, session: Written['session']): OperationPlan =>
    planOf(each, { ...written, session });
  const ofTransactions = transactions ? transactionOperationsOf({ ...written, transactions }, planIn, mistake) : [];
  const maintenance =
    written.maintenance && maintenanceOf(written.maintenance, written.session ?? transactions?.client, planIn, mistake);
  const operations = [...ofTransactions, ...own.map((each) => planOf(each, written))].map(
    (each) => feed?.complete(each) ?? each,
  );
  checkUse(written, data, [...operations, ...(maintenance ?? [])], mistake);
  checkPair({ ...plan, operations }, mistake);
  const { via, pause, 'keep-alive': keepsAlive } = written;
  return {
    ...plan,
    operations,
    ...(maintenance && { maintenance }),
    ...(via && { via }),
    ...(keepsAlive && { keepsAlive }),
    ...(group && { group }),
    ...(feed && { feed: feed.plan }),
    ...(pause && { pause: pausesOf(pause) }),
    ...(written.check === 'liveness' && { mayForget: true }),
    ...(written.calibrate && written.check !== 'liveness' && { calibrates: true }),
    ...(sessions && { session: sessions.plan }),
  };
}

const hasSessions = (written: Written, operations: readonly GivenOperation[]): boolean =>
  SESSION_KEYS.some((key) => written[key] !== undefined)
  || [...operations.map((each) => each.given), ...(written.maintenance ?? [])].some(
    ({ before, form, multipart, upload }) => (before ?? form ?? multipart ?? upload) !== undefined,
  );

const numbered = (count: number): string[] => Array.from({ length: count }, (_, index) => String(index + 1));

/** Refuses keys that would have no effect on these operations. */
function checkUse(written: Written, data: DataTypeName, operations: readonly OperationPlan[], mistake: Mistake): void {
  const { to: targets = [], session } = written;
  const has = (...kinds: Transport['kind'][]): boolean =>
    operations.some(({ transport }) => kinds.includes(transport.kind));
  if (!operations.some(({ type, weight }) => leavesChange(DATA_TYPES[data], type) && weight > 0)) {
    const idle = DATA_TYPES[data].hasNoRead ? `${operations[0]!.type} has` : 'all operations but read have';
    throw mistake([], `${idle} the weight 0, so nothing would change`);
  }
  if (targets.length > 0 && !operations.some((each) => usesPlaceholder(each, 'target'))) {
    throw mistake(['to'], 'no operation uses $target');
  }
  const finalRead = written[FINAL_READ];
  if (finalRead !== undefined && !operations.some(({ type }) => type === 'read'))
    throw mistake([FINAL_READ], 'final-read takes the place of read, and this workload has none');
  if ((finalRead?.weight ?? finalRead?.client) !== undefined)
    throw mistake([FINAL_READ], 'final-read has neither weight nor client; a built-in client reads locally by itself');
  if (session !== undefined && !has('line')) throw mistake(['session'], 'no operation is a line to the session');
  const unused = (['via', 'keep-alive', 'redirects', ...SESSION_KEYS] as const).find(
    (key) => written[key] !== undefined && !(key === 'secrets' && has('command', 'protocol', 'line')),
  );
  if (unused !== undefined && !has('http')) {
    throw mistake([unused], `${unused} belongs to HTTP requests, and no operation is one`);
  }
}

/** The check of a workload. `modelSource` is the text of its model's file. */
export function workloadCheckOf(
  { check, total, model, transactions, subscriptions, 'tolerated-loss': toleratedLossNs }: Written,
  data: DataTypeName,
  modelSource: string | undefined,
  mistake: Mistake,
): WorkloadCheck {
  const fitting = Object.keys(DATA_TYPES[data].checks) as CheckName[];
  // A server that keeps a reader's cursor sends again what the reader got and did not acknowledge.
  const usual = subscriptions?.cursor === 'server' ? 'at-least-once' : fitting[0]!;
  const name = check ?? (transactions ? promisedLevelOf(transactions, mistake) : usual);
  if (!fitting.includes(name)) throw mistake(['check'], `these operations can be checked by ${fitting.join(' or ')}`);
  if (total !== undefined && name !== 'conserved-sum') throw mistake(['total'], 'total belongs to transfer');
  if (toleratedLossNs !== undefined && (name !== 'no-lost-writes' || model !== undefined)) {
    const problem = `tolerated-loss belongs to the check no-lost-writes of add, append or increment, not to ${name}`;
    throw mistake(['tolerated-loss'], problem);
  }
  if (model !== undefined && modelSource === undefined) {
    throw mistake(['model'], `no JavaScript or TypeScript file ${JSON.stringify(model)} beside the scenario`);
  }
  return {
    name,
    ...(total === undefined ? {} : { total }),
    ...(toleratedLossNs === undefined ? {} : { toleratedLossNs }),
    ...(model === undefined ? {} : { model: { name: model, source: modelSource! } }),
  };
}

function operationsOf(written: Written): GivenOperation[] {
  const builtIn = (OPERATION_KEYS as readonly ('read' | ChangeName)[]).flatMap((type) =>
    written[type] === undefined ? [] : [{ path: [type], type, given: written[type] }],
  );
  return [
    ...builtIn,
    ...Object.entries(written.operations ?? {}).map(([type, given]) => ({ path: ['operations', type], type, given })),
  ];
}

function dataTypeOf(written: Written, mistake: Mistake): DataTypeName {
  if (written.subscriptions !== undefined) {
    const other =
      operationsOf(written)[0]?.path[0] ?? (['transactions', 'model', 'group'] as const).find((key) => written[key]);
    if (other === undefined) return 'subscriptions';
    throw mistake([other], `${other} and subscriptions need a workload each`);
  }
  if (written.transactions !== undefined) {
    const other =
      operationsOf(written).find(({ type }) => type !== FINAL_READ)?.path[0]
      ?? (['model', 'group'] as const).find((key) => written[key]);
    if (other === undefined) return 'transactions';
    throw mistake([other], `${other} and transactions need a workload each; statements belong under transactions`);
  }
  const twice = operationsOf(written).find(
    ({ type }, index, all) => all.findIndex((each) => each.type === type) < index,
  );
  if (twice !== undefined) throw mistake(twice.path, `${twice.type} is given twice`);
  if (written.model !== undefined && operationsOf(written).some(({ type }) => type !== 'read')) return 'custom';
  if (written.operations !== undefined) throw mistake(['operations'], 'operations of your own need a model');
  const changes = (Object.keys(CHANGES) as ChangeName[]).filter((type) => written[type] !== undefined);
  const [first] = changes;
  if (first === undefined)
    throw mistake(
      [],
      `a checked workload needs one of ${Object.keys(CHANGES).join(', ')}, transactions or subscriptions`,
    );
  const other = changes.find((type) => CHANGES[type].data !== CHANGES[first].data);
  if (other !== undefined) throw mistake([other], `${first} and ${other} need a workload each, or a model`);
  const { data } = CHANGES[first];
  if (DATA_TYPES[data].hasNoRead) {
    const all = Object.keys(DATA_TYPES[data].changes) as ChangeName[];
    const missing = all.find((type) => written[type] === undefined);
    if (missing !== undefined) throw mistake([first], `${first} needs ${missing}`);
    if (written.read !== undefined)
      throw mistake(['read'], `a ${data} is checked by ${all.join(' and ')}, without read`);
  } else if (written.read === undefined) throw mistake([first], `${first} needs read, by which its effect is checked`);
  return data;
}

function operationPlanOf(
  type: string,
  given: WrittenOperation,
  written: Written,
  data: DataTypeName,
): OperationPlan | string {
  const transport = transportOf(type, given, written);
  if (typeof transport === 'string') return transport;
  const isRead = type === 'read';
  const { changes, spansKeys } = DATA_TYPES[data];
  if (!hasResult(DATA_TYPES[data], type) && (given.value ?? given.absent) !== undefined) {
    return 'value and absent belong to read and dequeue; ok says what a success looks like';
  }
  const { undoes } = changes[type] ?? {};
  if (undoes !== undefined && given.weight !== undefined)
    return `${type} has no weight, since it follows each ${undoes}`;
  const returnsFalse = transport.kind === 'function' && changes[type]?.mayDecline === true;
  const weight = undoes === undefined ? (given.weight ?? changes[type]?.weight ?? 1) : 0;
  return {
    type,
    transport,
    weight,
    ...(given.value === undefined ? {} : { value: given.value }),
    ok: given.ok ?? [],
    failed: [...(given.failed ?? []), ...(written.failed ?? [])],
    declined: given.declined ?? (returnsFalse ? [{ expression: '^false$', flags: '' }] : []),
    absent: given.absent ?? (isRead && transport.kind === 'http' && !spansKeys ? [{ status: 404 }] : []),
  };
}

/** A slip that would make a correct system look broken. */
function problemOf(plan: OperationPlan, { data, keys, targets }: Omit<ClientsPlan, 'operations'>): string | undefined {
  const { type, transport, ok, declined } = plan;
  if (transport.kind === 'function') return undefined;
  const flaw = transport.kind === 'command' ? flawOfLine(transport.line) : undefined;
  if (flaw !== undefined) return flaw.problem;
  const uses = (name: string): boolean => usesPlaceholder(plan, name);
  if (targets.length === 0 && uses('target')) return '$target needs the key to, such as to: [n1, n2, n3]';
  // The statements of transactions have been checked for their placeholders.
  if (data === 'transactions' || type === MAINTENANCE) return undefined;
  if (keys.length > 1 && !DATA_TYPES[data].spansKeys && !uses('key'))
    return `with ${keys.length} keys it must use $key`;
  const change = DATA_TYPES[data].changes[type];
  if (change === undefined || DATA_TYPES[data].isOpaque) return undefined;
  const missing = change.needs.find((name) => !uses(name));
  if (missing !== undefined) return `${type} must use $${missing}`;
  return change.verdict !== undefined && ok.length + declined.length === 0
    ? `${type} needs ok or declined, to tell whether ${change.verdict}`
    : undefined;
}

// A workload that writes to a server, and reads back from all that share its data.

import { shellWord } from '@netreel/lab';
import { readClientHistory } from '@netreel/views';
import { clientOf } from '../requests.js';
import type { WrittenWorkload } from '../traffic.js';
import type { LabScript } from '../trial-lab.js';
import { environmentOf } from './environment.js';
import type { Login, Operations, Store } from './protocol.js';
import { CLIENT_TIMEOUT, type Server, type ServerTrial, seenByClient } from './server-trial.js';

export interface Writes {
  readonly setUp: readonly object[];
  readonly workload: WrittenWorkload;
  /** The servers on which a write came back. */
  readonly members: readonly Server[];
  /** Why a lost write is no failure. */
  readonly volatility: string | undefined;
}

interface Client {
  readonly from: string;
  readonly program: string;
  readonly setUp: readonly object[];
}

/** A replica has this long to show a write. */
const REPLICATION_TIME = '6s';
const SCRATCH_FOLDER = /^(\/var)?\/(tmp|run|dev|log)\b/;

/** `peers` speak the same protocol. A text says why nothing is written. */
export function* writesOf(
  trial: ServerTrial,
  store: Store,
  server: Server,
  peers: readonly Server[],
): LabScript<Writes | string> {
  if (isBalanced(server)) return 'its replicas share one address, and may not share their data';
  const client = yield* findClient(trial, store, server);
  if (typeof client === 'string') return client;
  const { from, program, setUp } = client;
  const candidates = [
    server,
    ...peers.filter((each) => !isBalanced(each) && each.endpoint.network === server.endpoint.network),
  ];
  const failures: string[] = [];
  for (const login of store.logins(environmentOf(server.service))) {
    const { durability, read, ...operations } = operationsOf(trial, store, program, login);
    // Reads come only first and last, so that none keeps the client at a read-only replica.
    const keys = {
      timeout: CLIENT_TIMEOUT,
      clients: 1,
      keys: [server.name.replaceAll('-', '_')],
      ...operations,
      read: { ...read, weight: 0 },
    };
    const outcome = yield* tryWrite(trial, { from, ...keys }, candidates);
    if (typeof outcome === 'string') {
      failures.push(outcome);
      continue;
    }
    const { writer, members } = outcome;
    const volatility = yield* volatilityOf(trial, server, from, writer, durability);
    // Replicas are targets too, since a failover may make one the primary.
    const to = [...new Set([writer, ...members.flatMap((each) => targetsOf(each, from))])];
    return {
      setUp,
      members,
      volatility,
      workload: {
        name: `${server.name}-writes`,
        from,
        to,
        rate: store.isCostly ? '15/m' : '1/s',
        ...keys,
        ...(volatility && { check: 'liveness' }),
      },
    };
  }
  return failures.at(-1)!;
}

/** The password becomes the name of its secret. */
export function operationsOf(
  { secrets }: ServerTrial,
  store: Store,
  program: string,
  { user = '', password = '', database = '' }: Login,
): Operations {
  return store.operations(
    program,
    program === ''
      ? { user, password: password && `$${secrets.nameOf(password)!}`, database }
      : {
          user: user && shellWord(user),
          password: password && secrets.word(password),
          database: database && shellWord(database),
        },
  );
}

function isBalanced({
  service: {
    hosts,
    settings: { deploy },
  },
}: Server): boolean {
  return hosts.length > 1 || (deploy?.replicas ?? 1) > 1 || deploy?.mode === 'global';
}

export function targetsOf({ endpoint }: Server, from: string): string[] {
  const { host, port, via = [host] } = from === 'router' ? endpoint : seenByClient(endpoint);
  return via.map((each) => `${each}:${port}`);
}

export function* findClient(trial: ServerTrial, { programs }: Store, server: Server): LabScript<Client | string> {
  if (programs.length === 0) return { from: clientOf(server.endpoint), program: '', setUp: [] };
  const container = yield* trial.startClient(server);
  if (typeof container === 'string') return container;
  const { host, name, start } = container;
  for (const program of programs) {
    const { exit } = yield* trial.lab.command(host, `docker exec ${name} sh -c 'command -v ${program}'`);
    if (exit === 0) return { from: name, program, setUp: [start] };
  }
  return `its image has no ${programs.join(' or ')}`;
}

/** The write has to come back on the first candidate. */
function* tryWrite(
  trial: ServerTrial,
  keys: { readonly from: string },
  candidates: readonly Server[],
): LabScript<{ readonly writer: string; readonly members: readonly Server[] } | string> {
  const { stdout, stderr } = yield* trial.run({
    ...keys,
    to: candidates.flatMap((each) => targetsOf(each, keys.from)),
    recover: REPLICATION_TIME,
  });
  const { operations = [] } = readClientHistory(stdout) ?? {};
  const write = operations.find(({ type, outcome }) => type === 'add' && outcome === 'ok');
  const holders = operations
    .filter(({ phase, result }) => phase === 'final' && [result].flat().includes(write?.value))
    .map(({ target }) => target);
  const members = candidates.filter((each) => targetsOf(each, keys.from).some((target) => holders.includes(target)));
  if (write !== undefined && members[0] === candidates[0]) {
    return { writer: write.target!, members };
  }
  return operations.find(({ reason }) => reason)?.reason ?? (stderr.trim() || 'a write did not come back');
}

function* volatilityOf(
  trial: ServerTrial,
  { service: { settings } }: Server,
  from: string,
  target: string,
  durability: Operations['durability'],
): LabScript<string | undefined> {
  const mounted = (settings.volumes ?? []).filter(({ type }) => type === 'tmpfs').map((each) => each.target);
  const inMemory = [...(settings.tmpfs ?? []), ...mounted].find((folder) => !SCRATCH_FOLDER.test(folder));
  if (inMemory !== undefined) return `${inMemory} is a tmpfs`;
  if (typeof durability !== 'object') return durability;
  const failure = yield* trial.failureOf({
    from,
    to: `tcp://${target}`,
    timeout: CLIENT_TIMEOUT,
    run: durability.test.replaceAll('$target', target),
  });
  return failure === undefined ? undefined : `it does not report ${durability.settings}`;
}

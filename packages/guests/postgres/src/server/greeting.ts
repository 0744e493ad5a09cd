// The beginning of a connection: what it wants, who it is, and whether it may come in. PostgreSQL 19, 54.2.1 Start-up.

import { randomBytes } from 'node:crypto';
import type { Socket } from 'node:net';
import { authentication, keyData, parameterStatus, readyForQuery } from '../wire/write.js';
import { Client } from './client.js';
import type { Database } from './database.js';
import { reportSetting } from './ignored.js';
import { Mailbox, Refusal } from './mailbox.js';
import { isProved, type Method } from './proof.js';
import type { Role } from './roles.js';
import { setting, userSetting } from './settings.js';

const SSL_REQUEST = 80_877_103;
const GSS_REQUEST = 80_877_104;
const CANCEL_REQUEST = 80_877_102;
const PROTOCOL = 3;
const OK = 0;
/** A client that says nothing for so long is hung up on: PostgreSQL's authentication_timeout. */
const PATIENCE_MS = 60_000;
/** What the first message holds beside settings. */
const NO_SETTINGS = /^(?:user|database|replication|options|_pq_\..*)$/;
/** PostgreSQL writes this one in its own way. */
const WRITTEN_OTHERWISE = /^datestyle$/i;

/** What a connection needs to know of the server. */
export interface Host {
  readonly superuser: string;
  readonly isFull: boolean;
  readonly roles: ReadonlyMap<string, Role>;
  /** The database of this name, started; undefined when there is none. */
  open(name: string): Promise<Database> | undefined;
  methodFor(address: string | undefined): Method;
  nextPid(): number;
  admit(client: Client, secret: number): void;
  cancel(pid: number, secret: number): void;
}

type Wanted = ReadonlyMap<string, string>;

/** Talks with a connection until it is a client. */
export async function greet(socket: Socket, host: Host): Promise<void> {
  const mailbox = new Mailbox(socket);
  socket.setNoDelay(true);
  socket.setKeepAlive(true);
  const patience = setTimeout(() => socket.destroy(), PATIENCE_MS);
  try {
    const wanted = await firstWords(socket, mailbox, host);
    if (wanted === undefined) socket.end();
    else mailbox.handTo(await logIn(socket, mailbox, host, wanted));
  } catch (error) {
    mailbox.refuse(error);
  } finally {
    clearTimeout(patience);
  }
}

async function firstWords(socket: Socket, mailbox: Mailbox, host: Host): Promise<Wanted | undefined> {
  const { body } = await mailbox.next;
  const code = body.readInt32BE(0);
  if (code === SSL_REQUEST || code === GSS_REQUEST) {
    socket.write('N');
    return firstWords(socket, mailbox, host);
  }
  if (code === CANCEL_REQUEST) {
    host.cancel(body.readInt32BE(4), body.readInt32BE(8));
    return undefined;
  }
  if (code >>> 16 !== PROTOCOL) {
    throw new Refusal(
      '0A000',
      `unsupported frontend protocol ${code >>> 16}.${code & 0xffff}: ` + 'server supports 3.0 to 3.0',
    );
  }
  mailbox.sessionBegins();
  const words = body.toString('utf8', 4).split('\0');
  const wanted = new Map<string, string>();
  for (let at = 0; words[at] !== '' && at + 1 < words.length; at += 2) wanted.set(words[at]!, words[at + 1]!);
  return wanted;
}

async function logIn(socket: Socket, mailbox: Mailbox, host: Host, wanted: Wanted): Promise<Client> {
  const user = wanted.get('user') ?? '';
  if (user === '') throw new Refusal('28000', 'no PostgreSQL user name specified in startup packet');
  const role = host.roles.get(user);
  if (!(await isProved(socket, mailbox, host.methodFor(socket.remoteAddress), role?.password))) {
    throw new Refusal('28P01', `password authentication failed for user "${user}"`);
  }
  if (role === undefined) throw new Refusal('28000', `role "${user}" does not exist`);
  if (!role.canLogIn) throw new Refusal('28000', `role "${user}" is not permitted to log in`);
  const name = wanted.get('database') ?? user;
  const database = await host.open(name);
  if (database === undefined) throw new Refusal('3D000', `database "${name}" does not exist`);
  if (host.isFull) throw new Refusal('53300', 'sorry, too many clients already');
  return admit(socket, host, database, role, settingsIn(wanted));
}

function admit(
  socket: Socket,
  host: Host,
  database: Database,
  role: Role,
  own: readonly (readonly [string, string])[],
): Client {
  const { backend, parameters } = database;
  const pid = host.nextPid();
  const secret = randomBytes(4).readInt32BE(0);
  const address = socket.remoteAddress?.replace(/^::ffff:/, '');
  const client = new Client(pid, `connection ${pid} (${role.name}@${address ?? 'local'})`, socket, backend, {
    role,
    database: database.name,
    address,
    port: socket.remotePort,
  });
  client.settings =
    role.settings + own.map(([name, value]) => setting(name, value)).join('') + userSetting(role.name, host.superuser);
  const told = new Map(parameters)
    .set('is_superuser', role.isSuperuser ? 'on' : 'off')
    .set('session_authorization', role.name);
  for (const [name, value] of own) {
    reportSetting(name.toLowerCase(), value);
    const reported = [...told.keys()].find((each) => each.toLowerCase() === name.toLowerCase());
    if (reported !== undefined && value !== '' && !WRITTEN_OTHERWISE.test(name)) told.set(reported, value);
  }
  client.activity.applicationName = told.get('application_name') ?? '';
  const sessionMs = database.timeoutMsOf(client, 'idle_session_timeout');
  client.timers.timeouts = { sessionMs, inTransactionMs: 0, transactionMs: 0 };
  backend.clients.add(client);
  host.admit(client, secret);
  client.reply(
    Buffer.concat([
      authentication(OK),
      ...[...told].map(([name, value]) => parameterStatus(name, value)),
      keyData(pid, secret),
      readyForQuery('I'),
    ]),
  );
  return client;
}

/** Settings of the first message, also those in `options`: `-c search_path=shop`. */
function settingsIn(wanted: Wanted): (readonly [string, string])[] {
  const options = (wanted.get('options') ?? '').matchAll(/(?:-c\s*|--)([\w.-]+)=((?:\\[^]|[^\s\\])*)/g);
  return [
    ...[...wanted].filter(([name]) => !NO_SETTINGS.test(name)),
    ...[...options].map(([, name, value]) => [name!.replaceAll('-', '_'), value!.replace(/\\([^])/g, '$1')] as const),
  ];
}

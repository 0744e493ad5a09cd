// Subscriptions that last: the body of an HTTP answer, the output of a command, and PostgreSQL's notifications.

import { type Sys, TextReader } from '@netreel/process';
import type { Operation } from '@netreel/sim';
import { Deadline } from '../../deadline.js';
import { discard } from '../../dialer.js';
import type { Sessions } from '../../http/sessions.js';
import type { OpenAnswer } from '../../http/transport.js';
import { LATE, inWords } from '../../reasons.js';
import { EventDecoder } from '../../stream/events.js';
import { MESSAGE_TOO_LONG } from '../../stream/plan.js';
import { ANSWER_LENGTH_MAX, type NoAnswer, type Reply } from '../answer.js';
import { Awaited } from '../awaited.js';
import { spawnLine } from '../by-command.js';
import { LOGGED_OUT } from '../by-http.js';
import type { ClientsPlan, DatabaseLogin, HttpOperation } from '../plan.js';
import { type Call, filledFor, placeholdersOf } from '../runtime.js';
import { DatabaseSession } from '../sessions/database.js';
import type { Listener } from './plan.js';
import { MessageSplitter } from './splitter.js';

const NO_EVENT_STREAM = 'The answer is no text/event-stream, so its events have no "types"';

const broken = (reason: string): NoAnswer => ({ reason, wasSent: true });

export function* listenByHttp(
  sys: Sys,
  sessions: Sessions,
  plan: ClientsPlan,
  operation: HttpOperation,
  call: Call,
  listener: Listener,
): Operation<Reply> {
  const deadline = new Deadline(sys.now() + plan.timeoutNs);
  const user = `${call.client} ${call.target ?? ''}`;
  const { position, types } = plan.feed!.format;
  const fields = {
    ...((position === undefined || types !== undefined) && { Accept: 'text/event-stream' }),
    ...(listener.lastEventId !== '' && { 'Last-Event-ID': listener.lastEventId }),
  };
  const values = placeholdersOf(call, plan);
  const answer = yield* sessions.use(sys, user, values, deadline, function* (session) {
    for (const [name, value] of Object.entries(values)) session.values.set(name, value);
    const opened =
      (yield* session.sendAll(sys, operation.before ?? [], deadline))
      ?? (yield* session.open(sys, operation, fields, () => listener.until, listener.receiveBufferBytes));
    if (typeof opened !== 'string' && LOGGED_OUT.includes(opened.head.status)) session.isLoggedIn = false;
    return opened;
  });
  if (typeof answer === 'string') return broken(answer);
  const reply = yield* answer.head.status < 300 ? readMessages(answer, plan, listener) : readRefusal(answer);
  discard(sys, answer.socket);
  return reply;
}

function* readMessages({ head, reader }: OpenAnswer, plan: ClientsPlan, listener: Listener): Operation<Reply> {
  const { format } = plan.feed!;
  const events = /^text\/event-stream\b/i.test(head.field('content-type') ?? '')
    ? new EventDecoder((block) => listener.takeBlock(block))
    : undefined;
  const lines = new MessageSplitter(format, listener);
  const text = new TextReader();
  listener.accept();
  while (yield* listener.ready()) {
    const piece = yield* reader.piece();
    if (typeof piece === 'string') return broken(inWords(piece));
    if (piece.length === 0) {
      lines.end();
      return events ? broken('The server closed the stream') : { status: head.status, text: '', errorText: '' };
    }
    if (events === undefined && format.types !== undefined) listener.hangUp(NO_EVENT_STREAM);
    else if (events === undefined) lines.push(text.read(piece));
    else if (events.push(piece) !== undefined) listener.hangUp(MESSAGE_TOO_LONG);
  }
  return broken(LATE);
}

function* readRefusal({ head: { status }, reader }: OpenAnswer): Operation<Reply> {
  const decoder = new TextReader();
  for (let text = ''; ;) {
    const piece = yield* reader.piece();
    if (typeof piece === 'string' || piece.length === 0 || text.length > ANSWER_LENGTH_MAX)
      return { status, text, errorText: '' };
    text += decoder.read(piece);
  }
}

/** A slow reader stops the command's processes, which then read no socket. */
export function* listenByCommand(sys: Sys, plan: ClientsPlan, line: string, listener: Listener): Operation<Reply> {
  const lines = new MessageSplitter(plan.feed!.format, listener);
  const state = { errorText: '', hasEnded: false, news: new Awaited<true>() };
  const child = spawnLine(sys, line, plan.session?.secrets ?? [], {
    input: '',
    stdout(text) {
      lines.push(text);
      state.news.resolve(true);
    },
    stderr(text) {
      if (state.errorText.length <= ANSWER_LENGTH_MAX) state.errorText += text;
    },
    ended() {
      state.hasEnded = true;
      state.news.resolve(true);
    },
  });
  if (typeof child === 'string') return broken(child);
  const onPause = (isPaused: boolean): void => void sys.kill(-child.pid, isPaused ? 'SIGSTOP' : 'SIGCONT');
  while (!state.hasEnded && (yield* listener.ready(onPause))) {
    yield* state.news.wait(sys, listener.until);
    state.news = new Awaited();
  }
  if (!state.hasEnded) {
    sys.kill(-child.pid, 'SIGKILL');
    return broken(LATE);
  }
  const status = yield* child.wait();
  if (status === 0) lines.end();
  return { status, text: '', errorText: state.errorText };
}

/** `line` has a `LISTEN`, which lasts as long as its connection. So each subscription has a connection of its own. */
export function* listenByPostgres(
  sys: Sys,
  plan: ClientsPlan,
  login: DatabaseLogin,
  line: string,
  call: Call,
  listener: Listener,
): Operation<Reply> {
  const until = sys.now() + plan.timeoutNs;
  const address = filledFor(call, plan, login.address);
  const session = yield* DatabaseSession.open(sys, { ...login, address }, plan.session?.secrets ?? [], until);
  if (typeof session === 'string') return broken(session);
  const reply = yield* session.listen(filledFor(call, plan, line), until, listener);
  session.close();
  return reply;
}

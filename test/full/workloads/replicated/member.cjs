// One member of a replicated store of sets, lists, counters, registers and accounts. n1 leads: it syncs each write to
// its log before it answers. The followers fetch that log once a second, serve reads from it, and refuse writes.
'use strict';

const { createSocket } = require('node:dgram');
const { EventEmitter } = require('node:events');
const fs = require('node:fs');
const { createServer } = require('node:net');
const { HARMS } = require('./harms.cjs');

const { NAME, LEADER_ADDRESS, DATA, HARM, TRIGGER } = process.env;
const LOG_FILE = '/data/log';
const REPLICATION_PORT = 7000;
const POLL_MS = 1000;
/** The leader takes a follower for gone after this long without a poll. */
const SILENCE_MS = 2500;

const valuesOf = (log, key) => log.filter((entry) => entry.key === key).map(({ value }) => value);
const CONTENTS = {
  set: (log, key) => [...new Set(valuesOf(log, key))],
  list: valuesOf,
  counter: (log, key) => valuesOf(log, key).length,
  register: (log, key) => valuesOf(log, key).at(-1) ?? null,
  accounts(log) {
    const balances = { alice: 100, bob: 100, carol: 100 };
    for (const { from, to, amount } of log) {
      if (from !== undefined) balances[from] -= amount;
      if (to !== undefined) balances[to] += amount;
    }
    return balances;
  },
};

/** It emits `gone` and `healed` when the leader loses and regains a member, and `compacted`. */
class Member extends EventEmitter {
  isLeader = NAME === 'n1';
  hasRestarted = fs.existsSync(LOG_FILE);
  log = this.hasRestarted ? JSON.parse(fs.readFileSync(LOG_FILE, 'utf8')) : [];
  /** When the leader last saw each event. Its followers learn them with the log. */
  news = {};
  server = serveHttp((method, key, body) => this.answer(method, key, body));

  answer(method, key, body) {
    if (method === 'POST') return this.isLeader ? [this.write({ key, ...JSON.parse(body) })] : [421];
    if (method === 'DELETE') return [this.compact()];
    // A register is linearizable, so only the leader may read it.
    if (DATA === 'register' && !this.isLeader) return [307, '', `Location: http://${LEADER_ADDRESS}/${key}\r\n`];
    return [200, { value: this.read(key) }];
  }

  read(key) {
    return CONTENTS[DATA](this.log, key);
  }

  write(entry) {
    this.store([...this.log, entry]);
    return 200;
  }

  compact() {
    this.store(this.log);
    this.announce('compacted');
    return 200;
  }

  store(log) {
    this.log = log;
    this.persist();
  }

  persist() {
    fs.writeFileSync(`${LOG_FILE}.new`, JSON.stringify(this.log), { flush: true });
    fs.renameSync(`${LOG_FILE}.new`, LOG_FILE);
    const folder = fs.openSync('/data', 'r');
    fs.fsyncSync(folder);
    fs.closeSync(folder);
  }

  /** A follower takes over the leader's log. */
  replicate(log) {
    this.store(log);
  }

  announce(event, at = Date.now()) {
    if (this.news[event] === at) return;
    this.news[event] = at;
    this.emit(event);
  }

  /** Calls `action` so long after the event that the test has chosen, usually the healing. */
  after(seconds, action) {
    this.once(TRIGGER, () => setTimeout(action, seconds * 1000));
  }
}

/** Answers one request on each connection. Loading `node:http` would take a large part of a run's CPU time. */
function serveHttp(answer) {
  return createServer((connection) => {
    let received = '';
    connection.on('error', () => undefined);
    connection.on('data', (chunk) => {
      received += chunk;
      const [head, body] = received.split('\r\n\r\n');
      if (body === undefined || body.length < Number(/^content-length: (\d+)/im.exec(head)?.[1] ?? 0)) return;
      const [method, path] = head.split(' ');
      const [status, result = '', headers = ''] = answer(method, path.slice(1), body);
      connection.end(`HTTP/1.1 ${status} -\r\n${headers}Connection: close\r\n\r\n${JSON.stringify(result)}`);
    });
  });
}

function lead(member, socket) {
  const heardAt = new Map();
  const isGone = (at) => Date.now() - at > SILENCE_MS;
  socket.on('message', (known, { address, port }) => {
    if (isGone(heardAt.get(address))) member.announce('healed');
    heardAt.set(address, Date.now());
    if (member.news.gone === undefined && [...heardAt.values()].some(isGone)) member.announce('gone');
    const state = JSON.stringify({ log: member.log, news: member.news });
    if (state !== String(known)) socket.send(state, port, address, () => undefined);
  });
  if (member.hasRestarted) member.announce('healed');
}

/** A poll repeats the leader's last answer, and gets a new one only if something has changed. */
function follow(member, socket) {
  let known = 'nothing';
  socket.on('message', (message) => {
    known = String(message);
    const { log, news } = JSON.parse(known);
    member.replicate(log);
    for (const [event, at] of Object.entries(news)) member.announce(event, at);
  });
  const poll = () => socket.send(known, REPLICATION_PORT, LEADER_ADDRESS, () => undefined);
  setInterval(poll, POLL_MS);
  poll();
}

const member = new Member();
if (!member.hasRestarted) member.persist();
HARMS[HARM]?.[NAME]?.(member);
(member.isLeader ? lead : follow)(member, createSocket('udp4').bind(REPLICATION_PORT));
member.server.listen(80);
process.on('SIGTERM', () => process.exit(0));

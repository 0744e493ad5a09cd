// One server of a key-value store on Raft. Usage: server.cjs OWN_NAME PEER PEER. The variable BUG plants a mistake.

const { always, reachable } = require('netreel/assert');
const { Refusal, answerCalls, call, serveHttp } = require('../lib/calls.cjs');
const { openJournal } = require('../lib/journal.cjs');

const { BUG } = process.env;
const [self, ...peers] = process.argv.slice(2);
const ELECTION_TIMEOUT_MS = 900;
const HEARTBEAT_MS = 450;
const CALL_TIMEOUT_MS = 400;
const LEASE_MS = 700;
const ENTRIES_PER_CALL = 8;

let currentTerm = 0;
let votedFor = null;
const log = [{ term: 0 }];
const journal = openJournal('/data/journal');
for (const record of journal.records) {
  if (record.entry === undefined) ({ currentTerm, votedFor } = record);
  else log.splice(record.index, Infinity, record.entry);
}

let commitIndex = 0;
const values = new Map();
/** The leader of the current term, as far as this server knows it. */
let leader = null;
/** While this server leads: its followers, and the clients that wait for an index. */
let leadership = null;
let leaderHeardMs = performance.now();
let electionTimer;

function setTerm(term, vote) {
  if (term > currentTerm) {
    if (leadership !== null) stepDown();
    leader = null;
  }
  [currentTerm, votedFor] = [term, vote];
  journal.append({ currentTerm, votedFor: BUG === 'vote-not-saved' ? null : votedFor });
  journal.sync();
}

function followTerm(term) {
  if (term > currentTerm) setTerm(term, null);
}

/** Replaces the log from `index` on. */
function store(index, entries) {
  always(index > commitIndex, 'a committed entry stays', { index, commitIndex });
  if (index < log.length) reachable('a follower drops entries');
  log.splice(index, Infinity, ...entries);
  journal.append(...entries.map((entry, offset) => ({ index: index + offset, entry })));
  if (BUG !== 'no-fsync') journal.sync();
}

function commit(index) {
  while (commitIndex < Math.min(index, log.length - 1)) {
    const { key, value } = log[++commitIndex];
    if (value !== undefined) values.set(key, value);
    leadership?.clients.get(commitIndex)?.resolve(values.get(key) ?? 0);
    leadership?.clients.delete(commitIndex);
  }
}

function postponeElection() {
  clearTimeout(electionTimer);
  electionTimer = setTimeout(standForElection, ELECTION_TIMEOUT_MS * (1 + Math.random()));
}

function standForElection() {
  setTerm(currentTerm + 1, self);
  postponeElection();
  console.log(`stands in term ${currentTerm}`);
  const request = { term: currentTerm, candidate: self, lastIndex: log.length - 1, lastTerm: log.at(-1).term };
  for (const peer of peers) askForVote(peer, request);
}

async function askForVote(peer, request) {
  const isCandidate = () => currentTerm === request.term && leader === null;
  if (!isCandidate()) return;
  const reply = await call(peer, 'requestVote', request, CALL_TIMEOUT_MS).catch(() => null);
  if (reply === null) return void setTimeout(askForVote, 200, peer, request);
  followTerm(reply.term);
  // With its own, one vote is a majority of three.
  if (reply.isGranted && isCandidate()) takeOver();
}

function requestVote({ term, candidate, lastIndex, lastTerm }) {
  // A lease is safe only if followers refuse to vote while it may hold.
  const isLeased = BUG === 'wall-clock-lease' && performance.now() - leaderHeardMs < ELECTION_TIMEOUT_MS;
  if (!isLeased) followTerm(term);
  const termsAhead = BUG === 'vote-by-length' ? 0 : lastTerm - log.at(-1).term;
  const isUpToDate = (termsAhead || lastIndex - (log.length - 1)) >= 0;
  const isGranted = !isLeased && term === currentTerm && isUpToDate && [null, candidate].includes(votedFor);
  if (isGranted) {
    setTerm(term, candidate);
    postponeElection();
    console.log(`votes for ${candidate} in term ${term}`);
  }
  return { term: currentTerm, isGranted };
}

function takeOver() {
  console.log(`leads in term ${currentTerm}`);
  clearTimeout(electionTimer);
  leader = self;
  leadership = {
    clients: new Map(),
    followers: peers.map((name) => ({ name, nextIndex: log.length, leaseEndsMs: 0, wake: () => {} })),
  };
  for (const follower of leadership.followers) replicate(follower, currentTerm);
}

function stepDown() {
  console.log(`steps down after term ${currentTerm}`);
  for (const { reject } of leadership.clients.values()) reject(new Error('deposed'));
  leadership = null;
  postponeElection();
}

async function replicate(follower, term) {
  while (currentTerm === term) {
    const previousIndex = follower.nextIndex - 1;
    const entries = log.slice(follower.nextIndex, follower.nextIndex + ENTRIES_PER_CALL);
    const sentMs = Date.now();
    const reply = await call(
      follower.name,
      'appendEntries',
      { term, sender: self, previousIndex, previousTerm: log[previousIndex].term, entries, leaderCommit: commitIndex },
      CALL_TIMEOUT_MS,
    ).catch(() => null);
    if (reply !== null) followTerm(reply.term);
    if (currentTerm !== term) return;
    if (reply?.isStored) {
      const matchIndex = previousIndex + entries.length;
      Object.assign(follower, { nextIndex: matchIndex + 1, leaseEndsMs: sentMs + LEASE_MS });
      if (log[matchIndex].term === term || BUG === 'old-term-commit') commit(matchIndex);
    } else if (reply !== null) follower.nextIndex = Math.max(1, Math.min(previousIndex, reply.logLength));
    if (reply !== null && follower.nextIndex < log.length) continue;
    await new Promise((resolve) => {
      const timer = setTimeout(resolve, HEARTBEAT_MS);
      if (reply !== null) follower.wake = () => resolve(clearTimeout(timer));
    });
  }
}

function appendEntries({ term, sender, previousIndex, previousTerm, entries, leaderCommit }) {
  followTerm(term);
  const refusal = { term: currentTerm, isStored: false, logLength: log.length };
  if (term < currentTerm) return refusal;
  always([null, sender].includes(leader), 'a term has one leader', { term, leaders: [leader, sender] });
  if (leadership !== null) return refusal;
  [leader, leaderHeardMs] = [sender, performance.now()];
  postponeElection();
  if (log[previousIndex]?.term !== previousTerm) return refusal;
  const firstNew = entries.findIndex((entry, offset) => log[previousIndex + 1 + offset]?.term !== entry.term);
  if (firstNew >= 0) store(previousIndex + 1 + firstNew, entries.slice(firstNew));
  commit(Math.min(leaderCommit, previousIndex + entries.length));
  return { term, isStored: true };
}

/** The correct server sends reads through the log too. */
function mayReadLocally() {
  if (log[commitIndex].term !== currentTerm) return false;
  return (
    BUG === 'stale-read'
    || (BUG === 'wall-clock-lease' && leadership.followers.some(({ leaseEndsMs }) => Date.now() < leaseEndsMs))
  );
}

function execute(key, value) {
  if (leadership === null) throw new Refusal('not the leader');
  if (value === undefined && mayReadLocally()) return values.get(key) ?? 0;
  store(log.length, [{ term: currentTerm, key, value }]);
  for (const follower of leadership.followers) follower.wake();
  return new Promise((resolve, reject) => {
    leadership.clients.set(log.length - 1, { resolve, reject });
  });
}

answerCalls({ requestVote, appendEntries });
serveHttp({ 'GET /kv': (key) => execute(key), 'PUT /kv': (key, value) => execute(key, Number(value)) });
postponeElection();

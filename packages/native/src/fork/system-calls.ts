// The few calls of the C library and of libuv that it takes to copy a process. Nothing else calls below Node.

import { readFileSync } from 'node:fs';
import { loadKoffi } from '../koffi.js';

export interface SystemCalls {
  /** The number of the new process in the one that calls, 0 in the new one. */
  fork(): number;
  /** Ends the process at once: a copy lacks the threads that Node says good-bye to. */
  exit(status: number): void;
  processId(): number;
  /** Waits until the child has ended; 0 where it ended well. */
  waitFor(child: number): number;
  /** This process is killed as soon as the one that it was copied from is gone. */
  endWithParent(): void;
  /** This process is killed when it has computed for so long. */
  limitWork(seconds: number): void;
  /** Dead children need nobody to ask after them. */
  forgetChildren(): void;
  /** Gives pages that were kept from copies to them as well. */
  sharePages(start: number, length: number): void;
  /** Takes a condition variable for new: nobody waits for it. */
  renewCondition(address: number): void;
  /** Has Node's event loop watch for itself again what it watched together with the process it was copied from. */
  renewLoop(): void;
  /** Whether the file becomes readable, or ends, within this time. */
  awaitReadable(file: number, ms: number): boolean;
  /** Two ends of one line. */
  socketPair(): readonly [number, number];
  /** Has `number` stand for what `file` stands for. */
  replaceFile(file: number, number: number): void;
  /** A connection to a socket among the files, whose reads wait. */
  connect(path: string): number;
  /** Where a condition variable keeps what its waiters sleep on; undefined where none has to be renewed. */
  readonly conditionOffset: number | undefined;
}

const SIGCHLD = 17;
const IGNORE = 1;
const MADV_DOFORK = 11;
const AF_UNIX = 1;
const SOCK_STREAM = 1;
const PR_SET_PDEATHSIG = 1;
const SIGKILL = 9;
const RLIMIT_CPU = 0;
const POLLIN = 1;

let known: SystemCalls | null | undefined;

/** Undefined where a process cannot be copied: other systems than Linux with glibc, or without the binding. */
export function systemCalls(): SystemCalls | undefined {
  known ??= load() ?? null;
  return known ?? undefined;
}

function load(): SystemCalls | undefined {
  if (process.platform !== 'linux') return undefined;
  try {
    const foreign = loadKoffi();
    const library = foreign.load('libc.so.6');
    const node = foreign.load(null);
    const call = <R>(prototype: string, from = library): ((...args: readonly unknown[]) => R) =>
      from.func(prototype) as (...args: readonly unknown[]) => R;
    const madvise = call<number>('int madvise(uintptr_t start, size_t length, int advice)');
    const signal = call<number>('uintptr_t signal(int number, uintptr_t handler)');
    const conditionInit = call<number>('int pthread_cond_init(uintptr_t condition, void *attributes)');
    const loopFork = call<number>('int uv_loop_fork(void *loop)', node);
    const loop = call<unknown>('void *uv_default_loop()', node)();
    const socketPair = call<number>('int socketpair(int domain, int type, int protocol, _Out_ int *ends)');
    const socket = call<number>('int socket(int domain, int type, int protocol)');
    const connect = call<number>('int connect(int file, const uint8_t *address, uint32_t length)');
    const waitpid = call<number>('int waitpid(int child, _Out_ int *status, int options)');
    const prctl = call<number>('int prctl(int option, unsigned long value)');
    const setrlimit = call<number>('int setrlimit(int resource, const uint8_t *limits)');
    const poll = call<number>('int poll(int *files, unsigned long count, int ms)');
    return {
      awaitReadable: (file, ms) => poll(Int32Array.of(file, POLLIN), 1, ms) > 0,
      waitFor: (child) => {
        const status = [0];
        return waitpid(child, status, 0) === child ? status[0]! : -1;
      },
      endWithParent: () => { prctl(PR_SET_PDEATHSIG, SIGKILL); },
      limitWork: (seconds) => {
        setrlimit(RLIMIT_CPU, new Uint8Array(new BigUint64Array([BigInt(seconds), BigInt(seconds)]).buffer));
      },
      fork: call('int fork()'),
      exit: call('void _exit(int status)'),
      processId: call('int getpid()'),
      forgetChildren: () => { signal(SIGCHLD, IGNORE); },
      sharePages: (start, length) => { madvise(start, length, MADV_DOFORK); },
      renewCondition: (address) => { conditionInit(address, null); },
      renewLoop: () => { loopFork(loop); },
      socketPair: () => {
        const ends = [0, 0];
        socketPair(AF_UNIX, SOCK_STREAM, 0, ends);
        return [ends[0]!, ends[1]!];
      },
      replaceFile: call('int dup2(int file, int number)'),
      connect: (path) => {
        const file = socket(AF_UNIX, SOCK_STREAM, 0);
        const address = Buffer.from(`\u0001\0${path}\0`);
        if (connect(file, address, address.length) !== 0) throw new Error(`nobody listens at ${path}`);
        return file;
      },
      conditionOffset: conditionOffset(usedCondition(call)),
    };
  } catch {
    return undefined;
  }
}

/** More than the type takes in any C library known. */
const CONDITION_BYTES = 64;
const MUTEX_BYTES = 64;

/**
 * The words of a condition variable for which somebody has just waited in vain. How a C library keeps it does not
 * follow from its version: stable branches changed it, too.
 */
function usedCondition(call: <R>(prototype: string) => (...args: readonly unknown[]) => R): Int32Array {
  const condition = Buffer.alloc(CONDITION_BYTES);
  const mutex = Buffer.alloc(MUTEX_BYTES);
  call('int pthread_cond_init(uint8_t *condition, void *attributes)')(condition, null);
  call('int pthread_mutex_init(uint8_t *mutex, void *attributes)')(mutex, null);
  call('int pthread_mutex_lock(uint8_t *mutex)')(mutex);
  // Until a moment of 1970: it is over at once.
  call('int pthread_cond_timedwait(uint8_t *condition, uint8_t *mutex, uint8_t *until)')(condition, mutex,
    Buffer.alloc(16));
  call('int pthread_mutex_unlock(uint8_t *mutex)')(mutex);
  return Int32Array.from({ length: CONDITION_BYTES / 4 }, (_, place) => condition.readInt32LE(place * 4));
}

/**
 * Two ways to keep a condition variable are known. Whoever gives up waiting leaves -1 where its group is counted: in
 * word 6 of the older one, in word 4 of the newer one. In the older one whoever signals waits until those that slept
 * there before are gone; in a copy they never go, so it has to be renewed. Its sleepers wait on the word 40 bytes
 * behind its beginning. The newer one needs nothing. Throws for any other, where processes are not copied.
 */
export function conditionOffset(used: Int32Array): number | undefined {
  const counted = used.indexOf(-1);
  if (used.lastIndexOf(-1) !== counted || (counted !== 4 && counted !== 6)) {
    throw new Error('condition variables of this C library are not known');
  }
  return counted === 6 ? 40 : undefined;
}

/** Spans of this process' memory as the kernel lists them, but for what devices show. */
export function memorySpans(): readonly (readonly [start: number, length: number])[] {
  const spans: [number, number][] = [];
  let start = 0x1000;
  // One span between two mappings of devices: pages that come meanwhile are in it.
  for (const line of readFileSync('/proc/self/maps', 'latin1').split('\n')) {
    const found = /^([0-9a-f]+)-([0-9a-f]+) (?:\S+ ){4}\s*(?:\[v|anon_inode)/.exec(line);
    if (found === null) continue;
    spans.push([start, parseInt(found[1]!, 16) - start]);
    start = parseInt(found[2]!, 16);
  }
  return spans;
}

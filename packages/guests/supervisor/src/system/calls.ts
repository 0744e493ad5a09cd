// What the machine seems to be: its name, memory, processors and scheduler, its random numbers, and resource limits.

import { KERNEL_RELEASE, KERNEL_VERSION, MEMORY, RESOURCES, limitOf, coreMask } from '@netreel/process';
import { MILLISECOND, SECOND } from '@netreel/sim';
import type { CallName } from '../abi/call-numbers.js';
import { longAt, longs, timespec } from '../abi/structs.js';
import { ABI } from '../arch/abi.js';
import { CallError, type Result } from '../contract.js';
import type { GuestProcess } from '../process/guest-process.js';
import type { GuestThread, ThreadCalls } from '../process/guest-thread.js';
import { CAPABILITY } from '../process/identity.js';

const NAME_BYTES = 65;
const RANDOM_BYTES_MAX = 0x1ff_ffff;
const GRND_FLAGS = 7;
const SCHED = { FIFO: 1, RR: 2, BATCH: 3, IDLE: 5, RESET_ON_FORK: 0x4000_0000 } as const;
const NICE = { least: -20, most: 19, offset: 20 } as const;
const UNLIMITED = -1;
/** By their numbers in getrlimit(2). */
const RESOURCE_NAMES = [
  'cpu',
  'fsize',
  'data',
  'stack',
  'core',
  'rss',
  'nproc',
  'nofile',
  'memlock',
  'as',
  'locks',
  'sigpending',
  'msgqueue',
  'nice',
  'rtprio',
  'rttime',
];

/** Docker's default seccomp profile, or its default capabilities, refuse these. */
export const REFUSED: readonly CallName[] = [
  'acct',
  'add_key',
  'bpf',
  'delete_module',
  'finit_module',
  'clock_settime',
  'settimeofday',
  'get_mempolicy',
  'init_module',
  'io_uring_enter',
  'io_uring_register',
  'io_uring_setup',
  'ioperm',
  'iopl',
  'kcmp',
  'kexec_load',
  'keyctl',
  'mbind',
  'migrate_pages',
  'move_pages',
  'perf_event_open',
  'reboot',
  'request_key',
  'set_mempolicy',
  'setdomainname',
  'sethostname',
  'setns',
  'swapoff',
  'swapon',
  'syslog',
  'unshare',
  'userfaultfd',
];
/** A thread that yields may be waiting for a stalled one, and would make a call for each microsecond of the stall. */
const YIELD_IN_STALL_NS = 200_000;

/** Programs probe for these and do without. rseq(2) would tell the real core. */
export const ABSENT: readonly CallName[] = [
  'rseq',
  'pidfd_open',
  'pidfd_send_signal',
  'pkey_alloc',
  'futex_waitv',
  'map_shadow_stack',
  'mseal',
  'landlock_create_ruleset',
  'sched_getattr',
  'sched_setattr',
  'name_to_handle_at',
];

const niceness = new WeakMap<GuestThread, number>();

/** Their handlers. */
export const SYSTEM_CALLS: ThreadCalls = {
  ...Object.fromEntries(REFUSED.map((name) => [name, (): Result => 'EPERM'])),
  ...Object.fromEntries(ABSENT.map((name) => [name, (): Result => 'ENOSYS'])),
  uname(thread) {
    const fields = ['Linux', thread.sys.hostname, KERNEL_RELEASE, KERNEL_VERSION, ABI.machine, '(none)'];
    thread.memory.write(
      thread.long(0),
      Buffer.concat(fields.map((field) => Buffer.concat([Buffer.from(field).subarray(0, NAME_BYTES - 1)], NAME_BYTES))),
    );
    return 0;
  },
  sysinfo(thread) {
    const { clock, threads } = thread.container;
    thread.memory.write(
      thread.long(0),
      longs(
        Math.ceil(clock.now / SECOND),
        0,
        0,
        0,
        1024 * MEMORY.totalKb,
        1024 * MEMORY.freeKb,
        1024 * MEMORY.sharedKb,
        0,
        0,
        0,
        threads.size,
        0,
        0,
        1,
      ),
    );
    return 0;
  },
  getrandom(thread) {
    if ((thread.int(2) & ~GRND_FLAGS) !== 0) return 'EINVAL';
    const sizeBytes = thread.long(1) < 0 ? RANDOM_BYTES_MAX : Math.min(thread.long(1), RANDOM_BYTES_MAX);
    thread.memory.write(thread.long(0), thread.container.randomBytes(sizeBytes));
    return sizeBytes;
  },
  getcpu(thread) {
    for (const address of [thread.long(0), thread.long(1)]) if (address !== 0) thread.memory.writeInt(address, 0);
    return 0;
  },
  personality: () => 0,
  sched_yield(thread) {
    thread.endTurn();
    const { sites, clock } = thread.container;
    return sites.stalledUntil > clock.now ? thread.sleep(clock.now + YIELD_IN_STALL_NS) : 0;
  },
  sched_getaffinity(thread) {
    namedThread(thread, thread.int(0));
    if (thread.int(1) < 8 || thread.int(1) % 8 !== 0) return 'EINVAL';
    thread.memory.write(thread.long(2), processorMask(thread));
    return 8;
  },
  // The seed alone decides who runs, so affinities and priorities change nothing.
  sched_setaffinity(thread) {
    namedThread(thread, thread.int(0));
    const allowed = processorMask(thread);
    const wanted = thread.memory.read(thread.long(2), Math.min(thread.int(1) >>> 0, allowed.length));
    return wanted.some((byte, place) => (byte & allowed[place]!) !== 0) ? 0 : 'EINVAL';
  },
  sched_getscheduler: (thread) => namedThread(thread, thread.int(0)) && 0,
  sched_setscheduler(thread) {
    const policy = thread.int(1) & ~SCHED.RESET_ON_FORK;
    return isRealTime(policy) ? 'EPERM' : [0, SCHED.BATCH, SCHED.IDLE].includes(policy) ? 0 : 'EINVAL';
  },
  sched_getparam(thread) {
    thread.memory.writeInt(thread.long(1), 0);
    return 0;
  },
  sched_setparam: (thread) => (thread.memory.readInt(thread.long(1)) === 0 ? 0 : 'EINVAL'),
  sched_get_priority_max: (thread) => (isRealTime(thread.int(0)) ? 99 : 0),
  sched_get_priority_min: (thread) => (isRealTime(thread.int(0)) ? 1 : 0),
  sched_rr_get_interval(thread) {
    thread.memory.write(thread.long(1), timespec(4 * MILLISECOND));
    return 0;
  },
  getpriority: (thread) => NICE.offset - (niceness.get(prioritised(thread)) ?? 0),
  setpriority(thread) {
    const target = prioritised(thread);
    const nice = Math.max(NICE.least, Math.min(NICE.most, thread.int(2)));
    if (nice < (niceness.get(target) ?? 0) && !thread.process.identity.can(CAPABILITY.SYS_NICE)) return 'EACCES';
    niceness.set(target, nice);
    return 0;
  },
  ioprio_get: () => 0,
  ioprio_set: () => 0,
  getrlimit: (thread) => limit(thread, thread.process, thread.int(0), 0, thread.long(1)),
  setrlimit: (thread) => limit(thread, thread.process, thread.int(0), thread.long(1), 0),
  prlimit64: (thread) =>
    limit(thread, namedThread(thread, thread.int(0)).process, thread.int(1), thread.long(2), thread.long(3)),
};

const isRealTime = (policy: number): boolean => policy === SCHED.FIFO || policy === SCHED.RR;

function namedThread(thread: GuestThread, tid: number): GuestThread {
  const { threads, processes } = thread.container;
  const found = tid === 0 ? thread : (threads.get(tid) ?? processes.get(tid)?.threads[0]);
  if (found === undefined) throw new CallError('ESRCH');
  return found;
}

/** A group or a user stands for the caller. */
function prioritised(thread: GuestThread): GuestThread {
  if (thread.int(0) >>> 0 > 2) throw new CallError('EINVAL');
  return namedThread(thread, thread.int(0) === 0 ? thread.int(1) : 0);
}

function processorMask({ process }: GuestThread): Buffer {
  return Buffer.from(BigUint64Array.of(coreMask(process.cores)).buffer);
}

function limit(
  { memory, process }: GuestThread,
  { sys }: GuestProcess,
  number: number,
  givenAt: number,
  oldAt: number,
): Result {
  const name = RESOURCE_NAMES[number];
  if (name === undefined) return 'EINVAL';
  const resource = RESOURCES.find((each) => each.name === name);
  const old = resource === undefined ? sys.limits?.get(name) : limitOf(sys.limits, resource);
  if (givenAt !== 0) {
    const given = memory.read(givenAt, 16);
    const [soft, hard] = [longAt(given, 0), longAt(given, 8)].map((value) => (value < 0 ? undefined : value));
    if ((soft ?? Infinity) > (hard ?? Infinity)) return 'EINVAL';
    if ((hard ?? Infinity) > (old?.hard ?? Infinity) && !process.identity.can(CAPABILITY.SYS_RESOURCE)) return 'EPERM';
    sys.limits = new Map(sys.limits).set(name, { soft, hard });
  }
  if (oldAt !== 0) memory.write(oldAt, longs(old?.soft ?? UNLIMITED, old?.hard ?? UNLIMITED));
  return 0;
}

// The page of system calls. The supervisor's tables give the levels; the notes say where a handler differs from Linux.

import { CALL, type CallName } from '../../../packages/guests/supervisor/src/abi/call-numbers.js';
import { HANDLERS } from '../../../packages/guests/supervisor/src/calls/table.js';
import { ABSENT, REFUSED } from '../../../packages/guests/supervisor/src/system/calls.js';
import { code, table } from '../../support/markdown.js';

type Level = 'simulated' | 'partial' | 'no effect' | 'refused' | 'absent' | 'missing';
type Note = readonly [level: Level, text: string, calls: readonly CallName[]];

const NOTES: readonly Note[] = [
  [
    'partial',
    'see [sockets](../programs/real-images.md#sockets-and-terminals)',
    ['socket', 'bind', 'getsockopt', 'setsockopt', 'sendto', 'sendmsg', 'sendmmsg', 'ioctl'],
  ],
  ['partial', 'no urgent data', ['recvfrom', 'recvmsg', 'recvmmsg']],
  [
    'partial',
    'see [files](../programs/real-images.md#files)',
    ['setxattr', 'lsetxattr', 'fsetxattr', 'statfs', 'fstatfs'],
  ],
  ['partial', 'no `O_TMPFILE`', ['open', 'openat']],
  ['partial', 'no `O_TMPFILE`; of `RESOLVE_*` only `BENEATH` and `NO_*LINKS`, on a path without links', ['openat2']],
  ['partial', 'no devices but `/dev/net/tun`', ['mknod', 'mknodat']],
  ['partial', 'no leases or `F_NOTIFY`', ['fcntl']],
  ['partial', 'allocates, zeroes and punches holes', ['fallocate']],
  ['partial', 'no `RWF_NOWAIT`', ['preadv2', 'pwritev2']],
  ['partial', 'a request completes when it is submitted', ['io_submit', 'io_cancel']],
  ['partial', '`EPOLLEXCLUSIVE` wakes all waiters', ['epoll_ctl']],
  ['partial', 'no huge pages', ['mmap', 'memfd_create']],
  ['partial', 'no `MREMAP_DONTUNMAP`', ['mremap']],
  ['partial', '`MADV_FREE` acts at once; hints and `MADV_DONTFORK` have no effect', ['madvise']],
  ['partial', 'all pages are resident', ['mincore']],
  ['partial', 'no namespaces or pidfd; only threads share descriptors, folders or handlers', ['clone', 'clone3']],
  ['partial', 'no requeueing with priority inheritance', ['futex']],
  ['partial', 'CPU time counts calls and clock readings', ['clock_gettime', 'times', 'getrusage']],
  ['partial', 'not on clocks of CPU time', ['setitimer', 'timer_settime', 'clock_nanosleep']],
  ['partial', 'only reads', ['adjtimex', 'clock_adjtime']],
  ['partial', 'only the limits of descriptors and the stack act', ['setrlimit', 'prlimit64']],
  ['partial', "names, capabilities, subreapers, the parent's death and `no_new_privs`", ['prctl']],
  ['partial', 'only FS and GS', ['arch_prctl']],
  ['partial', 'memory and load are constants', ['sysinfo']],
  ['partial', 'always processor 0', ['getcpu']],
  [
    'no effect',
    'the seed chooses the next thread',
    ['sched_setaffinity', 'sched_setscheduler', 'sched_setparam', 'setpriority'],
  ],
  ['no effect', 'nothing is swapped', ['mlock', 'mlock2', 'munlock', 'mlockall', 'munlockall']],
  ['no effect', '', ['personality', 'ioprio_get', 'ioprio_set', 'fadvise64', 'readahead', 'sync_file_range']],
  ['missing', 'fails with `EINVAL`', ['seccomp']],
];

export function systemCallReference(): string {
  const names = (Object.keys(CALL) as CallName[]).sort();
  return table(
    ['Call', 'Support'],
    names.map((name) => [code(name), supportOf(name)]),
  );
}

function supportOf(name: CallName): string {
  const level = levelInTables(name);
  const note = NOTES.find(([, , calls]) => calls.includes(name));
  if (note === undefined) return level;
  if (level !== 'simulated') throw new Error(`${name} has a note, but is ${level}`);
  const [notedLevel, text] = note;
  return text === '' ? notedLevel : `${notedLevel}: ${text}`;
}

function levelInTables(name: CallName): Level {
  if (REFUSED.includes(name)) return 'refused';
  if (ABSENT.includes(name)) return 'absent';
  return HANDLERS[CALL[name]!] === undefined ? 'missing' : 'simulated';
}

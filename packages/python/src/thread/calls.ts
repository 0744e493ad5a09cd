// The system calls of Python's module, by name and number.

/** The module's imports: Emscripten's system calls, those of WASI, and three that the worker makes itself. */
const IMPORTED = ['look', 'grow', 'stack', 'exit', 'proc_exit', 'environ_sizes_get', 'environ_get', 'clock_res_get',
  'random_get', 'fd_close', 'fd_read', 'fd_write', 'fd_sync', 'fd_fdstat_get', 'fd_seek', 'fd_pread', 'fd_pwrite',
  '__syscall_getuid32_js', '__syscall_umask_js', '__syscall_ioctl', '__syscall_fcntl64', '__syscall_openat',
  '__syscall_faccessat', '__syscall_chdir', '__syscall_chmod', '__syscall_fchownat', '__syscall_dup', '__syscall_dup3',
  '__syscall_fchdir', '__syscall_fchmod', '__syscall_fchmodat2', '__syscall_fchown32', '__syscall_fdatasync',
  '__syscall_fstat64', '__syscall_stat64', '__syscall_newfstatat', '__syscall_lstat64', '__syscall_ftruncate64',
  '__syscall_getcwd', '__syscall_getdents64', '__syscall_mkdirat', '__syscall_mknodat', '__syscall_pipe',
  '__syscall_poll', '__syscall_fadvise64', '__syscall_fallocate', '__syscall_readlinkat', '__syscall_unlinkat',
  '__syscall_rmdir', '__syscall_renameat', '__syscall_statfs64', '__syscall_fstatfs64', '__syscall_symlinkat',
  '__syscall_truncate64', '__syscall_utimensat', '__syscall_accept4', '__syscall_bind', '__syscall_connect',
  '__syscall_getpeername', '__syscall_getsockname', '__syscall_getsockopt', '__syscall_listen', '__syscall_recvfrom',
  '__syscall_recvmsg', '__syscall_sendmsg', '__syscall_sendto', '__syscall_socket', '_tzset_js',
  '_gmtime_js', '_localtime_js', '_timegm_js', '_mktime_js', '_mmap_js', '_msync_js', '_munmap_js', '_abort_js',
  '__assert_fail', '_dlopen_js', '_emscripten_dlopen_js', '_dlsym_js', 'getaddrinfo', 'getnameinfo',
  'getprotobyname', '_emscripten_lookup_name'] as const;

/** Functions of the C library that report a failure by -1 and `errno`. Their calls here return a negative errno. */
export const SETS_ERRNO = ['sigaction', 'setsockopt', 'shutdown', 'kill', 'killpg', 'raise', 'gethostname', 'uname',
  'getpgid'] as const;

/** Functions of the C library and of Python that are stubs in a browser. */
export const REDIRECTED = ['PyThread_start_joinable_thread', 'PyThread_exit_thread', '_PySemaphore_Wait',
  'PyThread_get_thread_ident', 'PyThread_get_thread_ident_ex', 'clock_nanosleep', 'system', 'freeaddrinfo',
  ...SETS_ERRNO] as const;

/** Redirected functions are numbered downwards from here, below any descriptor. */
export const REDIRECTED_FROM = -1000;

export type CallName = typeof IMPORTED[number] | typeof REDIRECTED[number];

export const CALLS = Object.fromEntries([...IMPORTED.map((name, place) => [name, place + 1]),
  ...REDIRECTED.map((name, place) => [name, REDIRECTED_FROM - place])]) as Readonly<Record<CallName, number>>;

export const NAMES: ReadonlyMap<number, CallName> = new Map(Object.entries(CALLS)
  .map(([name, number]) => [number, name as CallName]));

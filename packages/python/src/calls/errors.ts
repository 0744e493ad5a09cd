// Errors by the numbers of Emscripten's C library (`bits/errno.h`), which are not Linux's.

import type { Errno } from '@netreel/process';

export const ERRORS = { EACCES: 2, EADDRINUSE: 3, EADDRNOTAVAIL: 4, EAFNOSUPPORT: 5, EAGAIN: 6, EALREADY: 7, EBADF: 8,
  EBUSY: 10, ECHILD: 12, ECONNABORTED: 13, ECONNREFUSED: 14, ECONNRESET: 15, EDESTADDRREQ: 17, EEXIST: 20, EFBIG: 22,
  EHOSTUNREACH: 23, EINPROGRESS: 26, EINTR: 27, EINVAL: 28, EIO: 29, EISCONN: 30, EISDIR: 31, ELOOP: 32, EMFILE: 33,
  EMSGSIZE: 35, ENAMETOOLONG: 37, ENETDOWN: 38, ENETUNREACH: 40, ENOBUFS: 42, ENODEV: 43, ENOENT: 44, ENOEXEC: 45,
  ENOMEM: 48, ENOPROTOOPT: 50, ENOSPC: 51, ENOSYS: 52, ENOTCONN: 53, ENOTDIR: 54, ENOTEMPTY: 55, ENOTSOCK: 57,
  ENOTSUP: 58, ENOTTY: 59, ENXIO: 60, EPERM: 63, EPIPE: 64, ERANGE: 68, EROFS: 69, ESPIPE: 70, ESRCH: 71,
  ETIMEDOUT: 73, EXDEV: 75, E2BIG: 1, EDEADLK: 16, EDOM: 18, EFAULT: 21, EIDRM: 24, EMLINK: 34, ENFILE: 41, ENOLCK: 46,
  ENOMSG: 49, EOVERFLOW: 61, EPROTONOSUPPORT: 66, EPROTOTYPE: 67, ETXTBSY: 74, ENODATA: 116, ELIBBAD: 130,
  ESOCKTNOSUPPORT: 137,
  EXFULL: 115 } as const satisfies Record<Errno, number>;

/** The return value for a result of the process layer: a negative errno for an error, and 0 for no result. */
export function resultOf(result: number | Errno | undefined): number {
  return typeof result === 'string' ? -ERRORS[result] : result ?? 0;
}

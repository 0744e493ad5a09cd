// The handler of each system call that has no other.

import { callName } from '../abi/call-numbers.js';
import { ARCH } from '../arch/current.js';
import type { Result } from '../contract.js';
import type { GuestThread } from './guest-thread.js';

export function unknownCall(thread: GuestThread): Result {
  thread.unsupported(`the system call ${callName(ARCH.callNumber(thread.registers))}`);
  return 'ENOSYS';
}

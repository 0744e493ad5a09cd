// The behaviour of this machine's architecture. The folders beside this file import no value from a module that
// imports it.

import type { Architecture } from './contract.js';
import { X86_64 } from './x86-64/index.js';

export const ARCH: Architecture = X86_64;

export { type Koffi, loadKoffi } from './koffi.js';
export { forkProcess } from './fork/duplicate.js';
export { Sleepers } from './fork/sleepers.js';
export { type SystemCalls, systemCalls } from './fork/system-calls.js';
export { Waker, type Woken } from './fork/waker.js';
export { type TapCalls, tapCalls } from './tap.js';

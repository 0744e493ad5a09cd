// A guest process as an inspector sees it.

import type { GuestProcess } from '../process/guest-process.js';
import { REGISTER } from '../real/registers.js';
import { writeCore } from './core-file.js';
import { goStackOf } from './go-stack.js';
import type { InspectedProcess } from './inspection.js';
import { MappedProgram } from './mapped-program.js';
import { writeSysroot } from './sysroot.js';

export function viewOf(process: GuestProcess): InspectedProcess {
  const threadOf = (wanted: number) => process.threads.find(({ tid }) => tid === wanted)!;
  return {
    container: process.sys.container ?? '',
    pid: process.pid,
    get executable() {
      return new MappedProgram(process).backing?.name ?? process.executable;
    },
    threads: () =>
      (process.isReleased ? [] : process.threads).map(({ tid, registers, delay }) => ({
        tid,
        address: registers.get(REGISTER.PC),
        delay,
      })),
    writeCore: (path, tids) => writeCore(path, process, tids.map(threadOf)),
    writeSysroot: (folder) => writeSysroot(folder, process),
    placeOf: (address) => process.space.placeOf(address),
    sections: () => [...new MappedProgram(process).sections().keys()],
    goStackOf: (tid, framesMax) => goStackOf(threadOf(tid), framesMax),
  };
}

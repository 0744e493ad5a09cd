// Which of V8's scripts are the user's: those that run in the context of a program, and not what Node.js or the
// simulator brought there.

import { LIBRARY_FILE, STEP_BEGINS, STEP_ENDS } from '@netreel/nodejs';

/** Nobody wants to begin there. */
export const PACKAGES = '/node_modules/';

export interface ParsedScript {
  readonly scriptId: string;
  readonly url: string;
  readonly executionContextId: number;
}

export class ProgramScripts {
  private readonly programs = new Set<string>();
  private stepBegins = '';
  private stepEnds = '';

  /** Whether a debugger hears of a script. `isProgram`: whether a context is that of a program. */
  note({ scriptId, url, executionContextId }: ParsedScript, isProgram: (context: number) => boolean): boolean {
    if (url === STEP_BEGINS) this.stepBegins = scriptId;
    else if (url === STEP_ENDS) this.stepEnds = scriptId;
    else if (!url.startsWith('node:') && isProgram(executionContextId)) this.programs.add(scriptId);
    // What Node.js throws is an error of the program, too: a debugger may show the place.
    return this.programs.has(scriptId) || url === LIBRARY_FILE;
  }

  isProgram(scriptId: string): boolean {
    return this.programs.has(scriptId);
  }

  /** The simulator's own stops around a step of the program. */
  markOf(scriptId: string): 'begins' | 'ends' | undefined {
    return scriptId === this.stepBegins ? 'begins' : scriptId === this.stepEnds ? 'ends' : undefined;
  }

}

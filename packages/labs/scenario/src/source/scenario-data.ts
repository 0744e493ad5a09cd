// A scenario that a program has put together, with nothing left to expand.

import { EXIT, UserError } from '@netreel/errors';
import type { ScenarioSource } from './position.js';

export class ScenarioData implements ScenarioSource {
  constructor(
    readonly value: unknown,
    private readonly files: Readonly<Record<string, string>> = {},
  ) {}

  lineOf(): number {
    return 0;
  }

  isCutByComment(): boolean {
    return false;
  }

  error(path: readonly PropertyKey[], message: string): UserError {
    return new UserError(EXIT.wrong, `${path.join('.')}: ${message}`);
  }

  textOf(path: string): string | undefined {
    return this.files[path];
  }
}

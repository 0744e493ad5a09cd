export interface Step {
  readonly call: string;
  readonly path: string;
  readonly argument: string;
  readonly data: Uint8Array;
}

export const FOLDERS: readonly string[];
export const FILES: Readonly<Record<'old' | 'db' | 'image', string>>;
export function stepsOf(line: string): Step[];
export function changesIn(read: (path: string) => string | readonly string[]): string;

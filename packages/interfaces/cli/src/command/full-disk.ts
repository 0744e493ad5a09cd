// A command that goes on after a failed write says only once that the disk is full.

import type { CommandContext } from './context.js';

const told = new WeakSet<CommandContext['paths']>();

export const hasToldOfFullDisk = ({ paths }: CommandContext): boolean => told.has(paths);

export function tellOfFullDisk(context: CommandContext, tell: () => void): void {
  if (!hasToldOfFullDisk(context)) tell();
  told.add(context.paths);
}

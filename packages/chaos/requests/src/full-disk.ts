// A command that goes on after a failed write says only once that the disk is full.

import type { RequestContext } from './context.js';

const told = new WeakSet<RequestContext['paths']>();

export const hasToldOfFullDisk = ({ paths }: RequestContext): boolean => told.has(paths);

export function tellOfFullDisk(context: RequestContext, tell: () => void): void {
  if (!hasToldOfFullDisk(context)) tell();
  told.add(context.paths);
}

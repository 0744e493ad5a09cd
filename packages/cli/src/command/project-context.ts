// Shows the progress of `init` and the drill on standard error.

import { loadStoreCode } from '@netreel/images';
import type { ProjectContext } from '@netreel/project';
import type { CommandContext } from './context.js';

export async function projectContext({ paths, notice, err, raw }: CommandContext): Promise<ProjectContext> {
  const onDownload = process.stderr.isTTY ? (await loadStoreCode()).progressPrinter(raw.err) : undefined;
  return { paths, notice, onDownload, progress: (line) => err(`${line}\n`) };
}

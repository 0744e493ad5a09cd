// Shows the progress of `init` and the drill on standard error.

import { loadStoreCode } from '@netreel/images';
import type { ProjectContext } from '@netreel/project';
import type { ProgressLine } from '../../report/progress.js';
import type { CommandContext } from '../context.js';

export async function projectContext(
  { paths, notice, err, raw }: CommandContext,
  line?: ProgressLine,
): Promise<ProjectContext> {
  const onDownload = process.stderr.isTTY ? (await loadStoreCode()).progressPrinter(raw.err) : undefined;
  // Each trial of `init` reads the project anew, and would repeat what is to be said of it.
  const said = new Set<string>();
  const noticeOnce = (text: string): void => {
    if (!said.has(text)) notice(text);
    said.add(text);
  };
  return { paths, notice: noticeOnce, onDownload, progress: (text) => (line ? line.tell(text) : err(`${text}\n`)) };
}

// netreel record: follows real engines. The simulation is loaded only for a replay, to keep the recorder small.

import { join } from 'node:path';
import { type ConnectionOptions, type EngineTarget, withEngines } from '@netreel/clone';
import { EXIT, UserError, mustBeWritable } from '@netreel/errors';
import { ClusterRecorder } from '@netreel/recorder';
import type { CommandContext } from '../context.js';
import type { StretchOptions } from './record-replay.js';
import { type ServerOptions, serversOf } from '../experiment/servers.js';

export interface RecordOptions extends ConnectionOptions, ServerOptions, StretchOptions {
  /** In milliseconds. */
  readonly for?: number;
  readonly ring?: number;
  readonly dir?: string;
  readonly watch?: readonly string[];
}

const SIGNALS = ['SIGINT', 'SIGTERM'] as const;

export async function recordCommand(
  context: CommandContext,
  urls: readonly string[],
  options: RecordOptions,
): Promise<void> {
  const { dir: folder = join(context.paths.home, 'recording'), ring } = options;
  const { targets, ...hosts } = await serversOf(context, urls, options);
  const [misplaced, reason] =
    targets.length === 0
      ? [
          ['for', 'ring', 'watch', 'withLogs'] as const,
          'needs the URLs of engines, or --server; a replay uses what was recorded',
        ]
      : [
          [
            'from',
            'to',
            ...(ring === undefined ? [] : (['output', 'anonymous', 'subnet', 'json', 'html', 'all', 'test'] as const)),
          ] as const,
          'belongs to a replay: give it to netreel record without URLs',
        ];
  const option = misplaced.find((name) => options[name] !== undefined);
  if (option !== undefined)
    throw new UserError(EXIT.wrong, `--${option.replace(/[A-Z]/g, '-$&').toLowerCase()} ${reason}`);
  for (const file of [options.html, options.test]) if (file !== undefined) mustBeWritable(file);
  const stretch =
    targets.length === 0
      ? {}
      : { from: (await follow(context, targets, folder, { ...options, ...hosts })).toISOString() };
  if (ring !== undefined) return;
  await (await import('./record-replay.js')).replayStretch(context, folder, { ...options, ...stretch });
}

/** Returns when the recording began. */
function follow(
  { notice }: CommandContext,
  targets: readonly EngineTarget[],
  folder: string,
  options: RecordOptions,
): Promise<Date> {
  return withEngines(targets, options, async (engines) => {
    const { ring: ringMs, for: forMs } = options;
    const recorder = await ClusterRecorder.start(engines, { ...options, folder, ringMs, forMs, notice });
    let endMs = performance.now() + (options.for ?? Infinity);
    const stop = (): void => {
      endMs = 0;
    };
    for (const signal of SIGNALS) process.once(signal, stop);
    // A lost terminal does not end the recording.
    process.on('SIGHUP', () => undefined);
    notice(`recording into ${folder}${process.stderr.isTTY ? '; Ctrl-C stops' : ''}`);
    const beganMs = await recorder.run(() => performance.now() >= endMs);
    for (const signal of SIGNALS) process.off(signal, stop);
    return new Date(beganMs);
  });
}

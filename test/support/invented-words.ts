// Finds the names in a story that its recording does not have.

import type { Story } from '@netreel/sim';
import type { Host } from '../../packages/labs/clone/src/cluster.js';
import { FrameReader } from '../../packages/labs/recorder/src/record/frame-reader.js';
import { segmentsIn } from '../../packages/labs/recorder/src/record/segments.js';

/** A name has a digit, a dash or an underscore, unlike the words of a sentence. */
const NAME = /(?<![\w.-])(?!IPv[46])[a-z][\w.-]*[\d_-][\w.-]*/gi;
/** Events that only a new boot id shows. */
const EVENT = /power loss|rebooted/g;

export function inventedWords({ entries }: Story, folder: string): string[] {
  const frames = segmentsIn(folder).flatMap(({ file }) => [...new FrameReader().framesOf(file)]);
  const isPhantom = (name: string) =>
    frames.some(({ put }) =>
      (put?.hosts as Host[] | undefined)?.some((host) => host.name === name && host.contact === 'unread'),
    );
  const recorded = JSON.stringify(frames);
  const boots = new Set(recorded.match(/"bootId":"[^"]*"/g));
  const told = entries
    .flatMap(({ change, effects }) => [
      change,
      ...effects.flatMap(({ connections, cause, endedBy, causes = [] }) => [
        ...connections,
        cause,
        endedBy,
        ...causes.map(({ text }) => text),
      ]),
    ])
    .join('\n');
  // A task is called by its service and its slot, and a sysctl is stored as a path.
  const isRecorded = (name: string) =>
    [name, name.replace(/\.\d+$/, ''), name.replace(/^net\./, '').replaceAll('.', '/')].some((each) =>
      recorded.includes(each),
    );
  const names = (told.match(NAME) ?? []).map((name) => name.replace(/[.-]+$/, ''));
  return [
    ...new Set([
      ...names.filter((name) => !isRecorded(name) || isPhantom(name)),
      ...(boots.size > 1 ? [] : (told.match(EVENT) ?? [])),
    ]),
  ];
}

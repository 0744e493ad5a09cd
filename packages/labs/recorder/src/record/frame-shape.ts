// The texts and lists that every release has written. Only they show damage in the formats without checksums.

import { KINDS, type Kind } from '@netreel/clone';
import type { Frame } from './segments.js';

/** A value of the wanted type. A list's one element stands for all. */
type Sample = string | number | readonly Sample[] | { readonly [key: string]: Sample };

const OPTIONS = [[]];
const ITEM = { id: '', name: '', host: '', options: OPTIONS, omitted: [''] };
const IMAGE = { ...ITEM, entrypoint: [''], command: [''] };
const RUNNABLE = { ...IMAGE, image: '', endpoints: [{ network: '', address: '', address6: '', options: OPTIONS }] };

const ITEMS: Readonly<Record<Kind, Sample>> = {
  hosts: { ...ITEM, contact: '', address: '', daemon: {} },
  nodes: { ...ITEM, role: '', availability: '' },
  networks: { ...ITEM, driver: '' },
  volumes: ITEM,
  images: IMAGE,
  containers: { ...RUNNABLE, mode: '', status: '', health: '', ports: [''] },
  services: { ...RUNNABLE, tasks: [{ id: '', host: '', addresses: [''] }], endedTasks: [''] },
  namespaces: { ...ITEM, tables: {} },
};

const URL = { name: '', scheme: '', host: '', outcomes: [{ atMs: 0, kind: '' }] };

const KEYS = new Set('atMs format clock isResumed put edit sources drop missed watched logged unreadLogs'.split(' '));

/** Its edited items must be under `put`. */
export function isSoundFrame(frame: Frame): boolean {
  const { watched = [], logged = {}, unreadLogs = [], clock = { offsetMs: 0, sinceMs: 0 }, put, edit, drop } = frame;
  return (
    Object.keys(frame).every((key) => KEYS.has(key))
    && Object.keys({ ...put, ...edit, ...drop }).every((kind) => Object.hasOwn(ITEMS, kind))
    && [frame.atMs, clock.offsetMs, clock.sinceMs].every(Number.isInteger)
    && KINDS.every((kind) => fits(put?.[kind] ?? [], [ITEMS[kind]]))
    && fits(unreadLogs, [''])
    && fits(watched, [URL])
    && fits(Object.values(logged), [[{ atMs: 0 }]])
  );
}

function fits(value: unknown, sample: Sample): boolean {
  if (typeof value !== typeof sample || value === null) return false;
  if (typeof sample !== 'object') return true;
  if (Array.isArray(sample)) {
    const [element] = sample as readonly Sample[];
    return Array.isArray(value) && (element === undefined || value.every((each) => fits(each, element)));
  }
  return Object.entries(sample).every(([key, each]) => fits((value as Record<string, unknown>)[key], each));
}

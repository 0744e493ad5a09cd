// The tasks of a cloned service all run one stand-in, though the real ones may not listen alike.

import type { Runnable } from '../cluster.js';

/** Each such port costs rules in every task. */
const UNEVEN_PORTS_MAX = 16;

const portOf = (listener: string): string => listener.slice(listener.lastIndexOf(':') + 1);
const isLoopback = (listener: string): boolean => /^(127\.|\[::1])/.test(listener);

/** `tasks` has the listeners of each task, or undefined for one that was not read. */
export function mergeListeners(
  tasks: readonly (readonly string[] | undefined)[],
): Pick<Runnable, 'listeners' | 'unevenPorts'> {
  const read = tasks.filter((each) => each !== undefined);
  if (read.length === 0 || read.length < tasks.length) return {};
  const common = new Set(read[0]!.filter((listener) => read.every((each) => each.includes(listener))));
  const uneven = read.flat().filter((listener) => !common.has(listener) && !isLoopback(listener));
  const unevenPorts = [...new Set(uneven.map(portOf))].sort();
  if (unevenPorts.length > UNEVEN_PORTS_MAX) return {};
  const even = [...common].filter((listener) => !unevenPorts.includes(portOf(listener)));
  return { listeners: [...even, ...unevenPorts.map((port) => `*:${port}`)], unevenPorts };
}

// References with a dot: a field of a mapping, as in `${region.delay}`, or a host's address, as in `${server.address}`.

import { choices, didYouMean, similar } from '@netreel/text';
import { type ReplacedField, escapeAdvice } from './ambiguous-fields.js';
import type { Points } from '../search/sweep.js';
import { type Place, type Written, entryOf, textOf, wrongAt } from './written.js';

/** The name may hold a variable, as in `${host${n}.address}`. */
const FIELD = /\$\{((?:[\w-]|\$\{[\w-]+\})+)((?:\.[\w-]+)+)\}/g;
const VARIABLE = /\$\{([\w-]+)\}/g;
/** Stands for the dot in the name of a variable that holds a field's value. */
const DOT = '-_-';

/** The address of eth0 of a host. */
export type AddressOf = (host: string) => string | undefined;
export type Scope = ReadonlyMap<string, Written>;
type ValueOf = (name: string) => Written | undefined;

export class Fields {
  points: Points = new Map();
  readonly replaced: ReplacedField[] = [];

  constructor(private readonly addressOf: AddressOf) {}

  /** The text with a plain variable in place of each known field, and the values of all variables. */
  asVariables(
    text: string,
    at: Place,
    outer: ValueOf,
    isContent: boolean,
  ): { readonly text: string; readonly valueOf: ValueOf } {
    const values = new Map<string, Written>();
    const names = new Map<string, string>();
    const unknown = new Set<string>();
    const renamed = text.replace(FIELD, (all, head: string, path: string) => {
      const name = head.replace(VARIABLE, (inner, key: string) => {
        const found = outer(key);
        return found?.kind === 'value' ? textOf(found) : inner;
      });
      const value = this.field(name, path.slice(1).split('.'), at, outer);
      // An unknown one may belong to a program's source.
      if (value === undefined) {
        unknown.add(name);
        return all;
      }
      names.set(all, name);
      const variable = `${name}${path.replaceAll('.', DOT)}`;
      if (value.kind !== 'value' && all !== text)
        throw wrongAt(at, `${all} has several values, so no text can hold it; ${escapeAdvice(all)}`);
      values.set(variable, value);
      return `\${${variable}}`;
    });
    for (const [reference, name] of names) {
      const kind = outer(name)?.kind ?? 'host';
      const source = kind === 'host' || kind === 'mapping' ? kind : 'other';
      this.replaced.push({ reference, name, source, text, at, isContent, hasUnknownSibling: unknown.has(name) });
    }
    return { text: renamed, valueOf: (name) => values.get(name) ?? outer(name) };
  }

  /** The point of a sweep that a variable's value names; undefined if the variable has no points. */
  pointOf(name: string, label: Written | undefined, at: Place): Written | undefined {
    const points = this.points.get(name);
    if (points === undefined || label?.kind !== 'value') return undefined;
    const point = points.get(textOf(label));
    if (point !== undefined) return point;
    const labels = [...points.keys()];
    throw wrongAt(
      at,
      `the sweep has no ${name} ${JSON.stringify(textOf(label))}; there are ${choices(labels)}`
        + didYouMean(textOf(label), labels),
    );
  }

  private field(name: string, path: readonly string[], at: Place, valueOf: ValueOf): Written | undefined {
    const variable = valueOf(name);
    const point = this.pointOf(name, variable, at);
    const found = path.reduce((inner, key) => entryOf(inner, key)?.value, point ?? variable);
    if (found !== undefined) return found;
    if (path.join() === 'address') {
      const address = (variable && this.addressOf(textOf(variable))) ?? this.addressOf(name);
      if (address !== undefined) return { kind: 'value', at, value: address };
    }
    if (point?.kind !== 'mapping') return undefined;
    const keys = point.entries.map(({ key }) => key);
    throw wrongAt(
      at,
      `the ${name} ${textOf(variable!)} has no ${path.join('.')}; it has ${choices(keys)}${didYouMean(path[0]!, keys)}`,
    );
  }
}

/** What to do about a reference that nothing has filled in. `reference` is what stands between its braces. */
export function unknownReference(reference: string, variables: Scope, hosts: readonly string[]): string {
  const [name = '', ...path] = reference.split('.');
  const value = variables.get(name);
  const names = [...variables.keys()];
  if (path.length > 0 && value?.kind === 'mapping') {
    const keys = value.entries.map(({ key }) => key);
    return `${name} has no ${path.join('.')}; it has ${choices(keys)}${didYouMean(path[0]!, keys)}`;
  }
  if (value !== undefined) {
    return path.length > 0
      ? `${name} is neither a mapping nor a host`
      : `\${${name}} has no single value here; use it alone, name a field of it, or declare it earlier`;
  }
  if (hosts.includes(name)) return `${name} is a host; write \${${name}.address} for its address`;
  if (path.join() === 'address') return `no host ${name}; there are ${choices(hosts)}${didYouMean(name, hosts)}`;
  const meant = similar(name, names);
  return meant === undefined
    ? `no variable ${name}; declare it under vars or sweep${names.length > 0 ? `, which have ${choices(names)}` : ''}`
    : `no variable ${name}; write \${${[meant, ...path].join('.')}}, or rename ${meant} to ${name}`;
}

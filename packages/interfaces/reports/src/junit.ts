// Writes JUnit XML, which build servers show.

import { escaped } from './markup.js';

export interface TestSuite {
  readonly name: string;
  readonly cases: readonly TestCase[];
  readonly wallMs?: number;
  readonly properties?: readonly (readonly [name: string, value: string | number])[];
  readonly output?: string;
}

export interface TestCase {
  readonly name: string;
  /** The body of a failure or an error; otherwise the case's output. */
  readonly text?: string;
  /** Absent for a case that passed. */
  readonly result?: { readonly element: 'failure' | 'error' | 'skipped'; readonly message: string };
}

type Attributes = Readonly<Record<string, string | number | undefined>>;

export function junitXml(suites: readonly TestSuite[], wallMs: number): string {
  const totals = totalsOf(suites.flatMap(({ cases }) => cases), wallMs);
  const root = parent('testsuites', totals, suites.flatMap(suiteLines));
  return ['<?xml version="1.0" encoding="UTF-8"?>', ...root, ''].join('\n');
}

function suiteLines({ name, cases, wallMs, properties, output }: TestSuite): string[] {
  const listed = properties?.map(([key, value]) => leaf('property', { name: key, value }));
  return parent('testsuite', { name, ...totalsOf(cases, wallMs) }, [
    ...(listed === undefined ? [] : parent('properties', {}, listed)),
    ...cases.flatMap((each) => parent('testcase', { classname: name, name: each.name }, bodyOf(each))),
    ...outputLines(output),
  ]);
}

function bodyOf({ text, result }: TestCase): string[] {
  if (result === undefined) return outputLines(text);
  const attributes = { message: result.message.split('\n')[0] };
  return result.element === 'skipped' ? [leaf('skipped', attributes), ...outputLines(text)]
    : [leaf(result.element, attributes, text)];
}

const outputLines = (text = ''): string[] => (text === '' ? [] : [leaf('system-out', {}, text)]);

function totalsOf(cases: readonly TestCase[], wallMs: number | undefined): Attributes {
  const count = (element: string): number =>
    cases.filter(({ result }) => result?.element === element).length;
  return { tests: cases.length, failures: count('failure'), errors: count('error') || undefined,
    skipped: count('skipped'), time: wallMs === undefined ? undefined : (wallMs / 1000).toFixed(3) };
}

function parent(name: string, attributes: Attributes, children: readonly string[]): string[] {
  if (children.length === 0) return [leaf(name, attributes)];
  return [`<${tag(name, attributes)}>`, ...children.map((line) => `  ${line}`), `</${name}>`];
}

function leaf(name: string, attributes: Attributes, text = ''): string {
  return `<${tag(name, attributes)}${text === '' ? '/>' : `>${escaped(text)}</${name}>`}`;
}

function tag(name: string, attributes: Attributes): string {
  const given = Object.entries(attributes).filter(([, value]) => value !== undefined);
  return [name, ...given.map(([key, value]) => `${key}="${escaped(String(value))}"`)].join(' ');
}

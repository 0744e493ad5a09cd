// Which values of a lab and of its scenario are secret.

import { unescape } from 'node:querystring';
import { keptBytes } from '@netreel/protocol';
import type { LabSpec } from '@netreel/sim';
import type { Scenario } from '@netreel/world';
import { URL_PASSWORD, isPasswordName, passwordsIn } from './password-places.js';
import { secretFiles } from './secrets.js';

/** A scenario, or only its lab. The bundles of its shared folders must be in memory. */
export type SecretSource = Pick<Scenario, 'lab'> & Partial<Scenario>;

/** A shorter value would also be found where it means something else. */
export const VALUE_LENGTH_MIN = 8;
const ONE_VALUE_MAX = 8192;
const SECRET_NAME = /key|secret|token|pass|pwd|auth|credential|private|salt|dsn/i;
const SETTING =
  /(?<![\w.-])([\w.-]+)["']?[ \t]*[=:][ \t]*(?:"([^"\n]*)"|'([^'\n]*)'|([^\s"'][^\n]*?)(?=[ \t]+#|[ \t\r]*$))/gm;
/** A line that is one long word: a part of a PEM key, or a token by itself. */
const BARE_VALUE = /^[\w+/.~-]{8,}={0,2}(?=\r?$)/gm;

/** The long values of a lab's private variables, and of its shared files that look secret. */
export function labSecrets({ sharedFolders = [], privateVariables = {} }: LabSpec): string[] {
  const variables = Object.values(privateVariables);
  const texts = [...variables, ...secretFiles(sharedFolders).map(textOf)];
  return [...variables, ...texts.flatMap(valuesIn)].filter(isLong);
}

/** Those, and the values of any length that a name, a place or a declaration shows to be secret. */
export function scenarioSecrets(source: SecretSource): string[] {
  const { lab, compose, files = {} } = source;
  const { values = [], secrets = [], secretFiles: paths = [] } = compose?.settings ?? {};
  const contents = [...secrets, ...secretFiles(lab.sharedFolders ?? [], paths).map(textOf)];
  // A private variable that the project does not use is one of a workload's `secrets`.
  const ofWorkloads = Object.entries(lab.privateVariables ?? {})
    .filter(([name]) => !values.some(([used]) => used === name))
    .map(([, value]) => value);
  const named = [...values, ...contents.flatMap(settingsIn)]
    .filter(([name, value]) => isPasswordName(name, value))
    .map(([, value]) => value);
  const texts = [...values.map(([, value]) => value), ...contents, ...commandsOf(source), ...Object.values(files)];
  // A shell or a template puts the real value in the place of `$NAME`.
  const placed = texts
    .flatMap(passwordsIn)
    .map(({ value }) => value)
    .filter((value) => !/^\\*[$`{<%]/.test(value));
  const decoded = placed.map((value) => unescape(value));
  const all = [
    ...labSecrets(lab),
    ...ofWorkloads,
    ...named,
    ...placed,
    ...decoded,
    ...secrets,
    ...contents.filter(isOneValue),
    ...contents.flatMap(valuesIn).filter(isLong),
  ];
  // Logs are shown line by line, and an export without secrets has asterisks for values.
  const lines = all
    .flatMap((value) => value.split('\n'))
    .map((line) => line.trim())
    .filter(isLong);
  return [...new Set([...all.map((value) => value.trim()), ...lines])].filter((value) => /[^*]/.test(value));
}

export function commandsOf({ steps = [], meanwhile = [] }: SecretSource): string[] {
  return [...steps, ...meanwhile].flatMap((step) => (step.kind === 'command' ? step.command : []));
}

const isLong = (value: string): boolean => value.length >= VALUE_LENGTH_MIN;

const textOf = ({ digest }: { readonly digest: string }): string => Buffer.from(keptBytes(digest)).toString();

/** A file of one line that is neither a variable nor a comment, as a Compose secret usually is. */
const isOneValue = (text: string): boolean => text.length <= ONE_VALUE_MAX && !/\n|^# |^[A-Z_]+=[^=]/.test(text.trim());

function valuesIn(text: string): string[] {
  return [
    ...settingsIn(text)
      .filter(([name]) => SECRET_NAME.test(name))
      .map(([, value]) => value),
    ...[...text.matchAll(URL_PASSWORD)].map(([, password]) => password!),
    ...(text.match(BARE_VALUE) ?? []),
  ];
}

function settingsIn(text: string): (readonly [name: string, value: string])[] {
  return [...text.matchAll(SETTING)].map(([, name, double, single, plain]) => [name!, double ?? single ?? plain!]);
}

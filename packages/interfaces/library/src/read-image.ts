// Images of a test, checked key by key; a mistake is told under its key.

import {
  type ArchivedImage,
  DEFAULT_PATH,
  type ImageConfig,
  PLAIN_CONFIG,
  fullReference,
  referenceFlaw,
  describedConfig,
  exposedPort,
  registryImage,
} from '@netreel/engine';
import { type Program as RealProgram, executableText } from '@netreel/process';
import { EXIT, UserError } from '@netreel/errors';
import type { ImageDescription } from '@netreel/sim';
import { didYouMean, isPlainObject } from '@netreel/text';
import { nanosecondsOf } from './duration.js';
import type { CommandWords, Image } from './image.js';
import { ownProgram } from './own-program.js';
import type { Program } from './program.js';

/** What an image comes to: its archive's part, and the programs that its files name. */
export interface ReadImage {
  readonly image: ArchivedImage;
  readonly programs: readonly (readonly [string, RealProgram])[];
}

/** What stands under a key, in words; undefined when it is as it should be. */
type Form = (value: unknown) => string | undefined;

const isText = (value: unknown): value is string => typeof value === 'string';
const text: Form = (value) => (isText(value) ? undefined : 'expected a string');
const words: Form = (value) =>
  isText(value) || (Array.isArray(value) && value.every(isText)) ? undefined : 'expected a string or a list of strings';
const paths: Form = (value) =>
  Array.isArray(value) && value.every((each) => isText(each) && each.startsWith('/'))
    ? undefined
    : 'expected a list of absolute paths';
const texts: Form = (value) =>
  isPlainObject(value) && Object.values(value).every(isText) ? undefined : "expected strings by name, { name: 'text' }";

const FORMS: { readonly [key in keyof Image]-?: Form } = {
  from: text,
  entrypoint: words,
  command: words,
  environment: texts,
  user: text,
  volumes: paths,
  labels: texts,
  workdir: (value) => (isText(value) && value.startsWith('/') ? undefined : 'expected an absolute path'),
  stopSignal: (value) =>
    isText(value) && /^SIG[A-Z0-9+-]+$/.test(value) ? undefined : 'expected the name of a signal, such as SIGQUIT',
  programs: (value) =>
    isPlainObject(value) ? undefined : 'expected programs by name, { name: function* (sys, argv) { … } }',
  files: (value) =>
    texts(value)
    ?? (Object.keys(value as object).every((path) => path.startsWith('/')) ? undefined : 'expected absolute paths'),
  expose: (value) =>
    Array.isArray(value) && value.every((port) => exposedPort(port) !== undefined)
      ? undefined
      : "expected a list of ports, such as [80, '53/udp']",
  healthcheck: (value) =>
    isPlainObject(value)
      ? words((value as { test?: unknown }).test)?.replace(/^/, 'test: ')
      : "expected { test: 'command' }",
};
const HEALTH_KEYS = ['test', 'interval', 'timeout', 'startPeriod', 'retries'];

function wrong(path: string, problem: string): UserError {
  return new UserError(EXIT.wrong, `images.${path}: ${problem}`);
}

export function readImage(name: string, given: Image | Program): ReadImage {
  const flaw = referenceFlaw(name);
  if (flaw !== undefined) throw wrong(name, flaw);
  const image = typeof given === 'function' ? { programs: { [lastPart(name)]: given } } : given;
  if (!isPlainObject(image as unknown))
    throw wrong(name, 'expected { command: … }, or a program, function* (sys, argv) { … }');
  for (const [key, value] of Object.entries(image)) {
    if (!Object.hasOwn(FORMS, key)) {
      throw wrong(`${name}.${key}`, `an image has no such key${didYouMean(key, Object.keys(FORMS))}`);
    }
    const problem = value === undefined ? undefined : FORMS[key as keyof Image](value);
    if (problem !== undefined) throw wrong(`${name}.${key}`, problem);
  }
  const programs = Object.entries(image.programs ?? {}).map(([each, program]) => {
    const key = `${name}.programs.${each}`;
    if (typeof program !== 'function' || /^Async/.test(program.constructor.name)) {
      throw wrong(key, 'expected a generator function, function* (sys, argv) { … }');
    }
    if (!/^(\/.*)?[^/\s]+$/.test(each)) throw wrong(key, 'expected a plain name or an absolute path');
    const own = `${lastPart(each)}@${name.replaceAll('/', ':')}`;
    return {
      path: each.startsWith('/') ? each : `/usr/local/bin/${each}`,
      own,
      run: ownProgram(`${lastPart(each)} of ${name}`, program),
    };
  });
  const files = Object.entries(image.files ?? {}).map(([path, content]) => ({
    path,
    text: content,
    isProgram: content.startsWith('#!'),
  }));
  const { from = 'busybox' } = image;
  const base = from === 'scratch' ? undefined : registryImage(fullReference(from));
  if (from !== 'scratch' && base === undefined) throw wrong(`${name}.from`, `no image ${from} is known`);
  const only = programs.length === 1 && image.entrypoint === undefined ? [programs[0]!.path] : undefined;
  return {
    programs: programs.map(({ own, run }) => [own, run]),
    image: {
      name,
      base,
      config: configOf(name, base?.config ?? { ...PLAIN_CONFIG, Env: [DEFAULT_PATH] }, image, only),
      files: [...files, ...programs.map(({ path, own }) => ({ path, text: executableText(own), isProgram: true }))],
    },
  };
}

const lastPart = (path: string): string => path.slice(path.lastIndexOf('/') + 1).replace(/:.*$/, '');

/** `only`: the image's single program, which replaces entrypoint and command of the base. */
function configOf(name: string, below: ImageConfig, image: Image, only: readonly string[] | undefined): ImageConfig {
  const { entrypoint = only && [], command = only, expose = [], healthcheck, ...rest } = image;
  return describedConfig(below, {
    ...rest,
    expose: expose.map((port) => exposedPort(port)!),
    ...(entrypoint === undefined ? {} : { entrypoint: wordsOf(entrypoint) }),
    ...(command === undefined ? {} : { command: wordsOf(command) }),
    ...(healthcheck === undefined ? {} : { healthcheck: healthOf(name, healthcheck) }),
  });
}

function healthOf(
  name: string,
  healthcheck: NonNullable<Image['healthcheck']>,
): NonNullable<ImageDescription['healthcheck']> {
  const key = Object.keys(healthcheck).find((each) => !HEALTH_KEYS.includes(each));
  if (key !== undefined) {
    throw wrong(`${name}.healthcheck.${key}`, `a health check has no such key${didYouMean(key, HEALTH_KEYS)}`);
  }
  const { test, retries, interval, timeout, startPeriod } = healthcheck;
  if (retries !== undefined && !(Number.isInteger(retries) && retries > 0)) {
    throw wrong(`${name}.healthcheck.retries`, `expected a whole number of 1 or more, not ${JSON.stringify(retries)}`);
  }
  const spans = Object.entries({ interval, timeout, startPeriod })
    .filter(([, span]) => span !== undefined)
    .map(([each, span]) => [`${each}Ns`, nanosecondsOf(`images.${name}.healthcheck.${each}`, span!)]);
  return {
    test: typeof test === 'string' ? ['CMD-SHELL', test] : ['CMD', ...test],
    ...Object.fromEntries(spans),
    ...(retries === undefined ? {} : { retries }),
  };
}

const wordsOf = (given: CommandWords): readonly string[] =>
  typeof given === 'string' ? ['/bin/sh', '-c', given] : given;

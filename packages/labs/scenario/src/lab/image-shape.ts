// How scenarios and image files describe images.

import { catalogueImage, exposedPort } from '@netreel/engine';
import type { ImageDescription } from '@netreel/sim';
import { z } from 'zod';
import { withoutUndefined } from '../source/checked.js';
import { duration, text, whole, word } from '../values.js';

/** A text is the shell form of a Dockerfile, a list the exec form. */
const command = z.array(text).or(word.transform((line) => ['/bin/sh', '-c', line]));
const path = word.refine((given) => given.startsWith('/'), 'expected an absolute path');
const ports = z.array(
  text
    .refine((port) => exposedPort(port) !== undefined, 'expected a port, such as 80 or 53/udp')
    .transform((port) => exposedPort(port)!),
);

/** `NAME=value` entries as a mapping. */
function pairsOf(entries: readonly string[]): Record<string, string> {
  return Object.fromEntries(entries.map((entry) => [entry.split('=')[0]!, entry.split('=').slice(1).join('=')]));
}

const pairs = z.record(z.string(), text).or(z.array(word).transform(pairsOf));

const healthcheck = z
  .strictObject({
    'test': z
      .array(text)
      .min(1)
      .transform((words) => (/^(CMD|CMD-SHELL|NONE)$/.test(words[0]!) ? words : ['CMD', ...words]))
      .or(word.transform((line) => ['CMD-SHELL', line]))
      .describe('The command of the check'),
    'interval': duration.optional().describe('Time between checks'),
    'timeout': duration.optional().describe('Time limit of one check'),
    'start-period': duration.optional().describe('Time after the start in which failures do not count'),
    'retries': whole(0).optional().describe('Consecutive failures that make the container unhealthy'),
  })
  .transform((check) =>
    withoutUndefined({
      test: check.test,
      intervalNs: check.interval,
      timeoutNs: check.timeout,
      startPeriodNs: check['start-period'],
      retries: check.retries,
    }),
  );

const imageShape = z
  .strictObject({
    'from': word
      .refine(
        (name) => catalogueImage(name, true) !== undefined,
        'expected an image of the catalogue, such as alpine:3.19, or stand-in',
      )
      .optional()
      .describe('The base image'),
    'entrypoint': command.optional().describe('As ENTRYPOINT in a Dockerfile'),
    'command': command.optional().describe('As CMD'),
    'environment': pairs.optional().describe('As ENV'),
    'expose': ports.optional().describe('As EXPOSE'),
    'listen': ports.optional().describe('Ports on which the stand-in listens'),
    'user': text.optional().describe('As USER'),
    'workdir': path.optional().describe('As WORKDIR'),
    'volumes': z.array(path).optional().describe('As VOLUME'),
    'labels': pairs.optional().describe('As LABEL'),
    'healthcheck': healthcheck.optional().describe('As HEALTHCHECK'),
    'stop-signal': word
      .refine((name) => /^[A-Z\d+-]+$/.test(name), 'expected a signal, such as SIGQUIT')
      .optional()
      .describe('As STOPSIGNAL'),
    'files': z
      .record(z.string(), text)
      .refine(
        (files) => Object.keys(files).every((name) => /^\/.*[^/]$/.test(name)),
        'expected absolute paths of files, such as /etc/app.conf',
      )
      .optional()
      .describe('File contents by path'),
  })
  .transform(({ 'stop-signal': stopSignal, ...rest }): ImageDescription => withoutUndefined({ ...rest, stopSignal }));

/** By image name: a description, or whether the name stands for the real image. */
export const describedShape = z.record(z.string(), imageShape.nullable().or(z.enum(['real', 'simulated'])));

const source = word.or(describedShape);

/** The key `images`: the word `any` or `real`, an image file, descriptions, or a list of these. */
export const imagesShape = z.union([word, describedShape, z.array(source)]);

const words = z
  .array(text)
  .nullish()
  .transform((list) => list ?? []);
const names = z
  .record(z.string(), z.unknown())
  .nullish()
  .transform((set) => Object.keys(set ?? {}));
const count = whole(0).optional();

const config = z
  .object({
    Entrypoint: words,
    Cmd: words,
    Env: words,
    ExposedPorts: names,
    Volumes: names,
    User: text.optional(),
    WorkingDir: text.optional(),
    StopSignal: text.optional(),
    Labels: z.record(z.string(), text).nullish(),
    Healthcheck: z
      .object({ Test: words, Interval: count, Timeout: count, StartPeriod: count, Retries: count })
      .transform((check) =>
        withoutUndefined({
          test: check.Test,
          intervalNs: check.Interval,
          timeoutNs: check.Timeout,
          startPeriodNs: check.StartPeriod,
          retries: check.Retries,
        }),
      )
      .nullish(),
  })
  .transform((given): ImageDescription =>
    withoutUndefined({
      entrypoint: given.Entrypoint,
      command: given.Cmd,
      environment: pairsOf(given.Env),
      expose: given.ExposedPorts,
      volumes: given.Volumes,
      user: given.User,
      workdir: given.WorkingDir,
      stopSignal: given.StopSignal,
      labels: given.Labels ?? undefined,
      healthcheck: given.Healthcheck ?? undefined,
    }),
  );

/** The output of `docker image inspect`. */
export const inspectedShape = z
  .array(z.object({ RepoTags: z.array(word), Config: config }))
  .transform((images) =>
    Object.fromEntries(images.flatMap(({ RepoTags, Config }) => RepoTags.map((tag) => [tag, Config] as const))),
  );

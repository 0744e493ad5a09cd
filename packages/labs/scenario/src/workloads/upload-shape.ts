// The files that a workload's request sends: in a multipart form, or as its body.

import { readFileSync, statSync } from 'node:fs';
import { basename, dirname, resolve } from 'node:path';
import { EXIT, UserError, pathError } from '@netreel/errors';
import { z } from 'zod';
import type { RequestTemplate, Upload } from '@netreel/load';
import { mediaTypeOf } from './media-type.js';
import { text, word } from '../values.js';

/** A file travels with its scenario in base64, as an included file whose name begins so. */
export const UPLOAD_PREFIX = 'upload:';

/** A workload's command line holds its files, and so does the history. */
const MEGABYTES_MAX = 2;

const isBase64Template = (given: string): boolean =>
  given.split(/\$\{[A-Za-z_]\w*\}/).every((piece) => z.base64().safeParse(piece).success);

const content = z.strictObject({
  file: word.optional().describe(`A file beside the scenario, of up to ${MEGABYTES_MAX} MB`),
  text: text.optional().describe('The content, with placeholders, in place of file'),
  base64: z
    .string()
    .refine(isBase64Template, 'expected base64, on one line')
    .optional()
    .describe('The content in base64, in place of file; a ${name} between two whole pieces is filled in'),
  type: z
    .string()
    .regex(/^[\w.+-]+\/.+$/, 'expected a media type, such as image/png')
    .optional()
    .describe("The media type (default: by the name's ending)"),
});
const file = content.extend({
  name: text.optional().describe('The name that the server sees (default: that of file)'),
});
const value = text.or(file);

export const uploadKeys = {
  multipart: z
    .record(z.string(), value.or(z.array(value)))
    .or(z.array(z.tuple([text, value])))
    .optional()
    .describe('The fields and files of a multipart form, in place of body'),
  upload: word.or(content).optional().describe('A file that is sent as the body'),
};

type WrittenUploads = z.output<z.ZodObject<typeof uploadKeys>>;
export type WrittenFile = z.output<typeof file>;
/** The text of an included file. */
export type ReadFile = (name: string) => string | undefined;

/** A string says what is wrong. */
export function uploadsOf(
  { multipart, upload }: WrittenUploads,
  readFile: ReadFile | undefined,
): Pick<RequestTemplate, 'multipart' | 'upload'> | string {
  if (upload !== undefined) {
    const plan = planOf(typeof upload === 'string' ? { file: upload } : upload, readFile);
    return typeof plan === 'string' ? plan : { upload: { ...plan, type: plan.type ?? mediaTypeOf('') } };
  }
  if (multipart === undefined) return {};
  const parts = [];
  for (const [field, values] of Array.isArray(multipart) ? multipart : Object.entries(multipart)) {
    for (const each of [values].flat()) {
      const plan = planOf(typeof each === 'string' ? { text: each } : each, readFile);
      if (typeof plan === 'string') return `${field}: ${plan}`;
      parts.push({ ...plan, field });
    }
  }
  return { multipart: parts };
}

function planOf(written: WrittenFile, readFile: ReadFile | undefined): Upload | string {
  const { file: path, name = path && basename(path).replaceAll('$', '$$$$') } = written;
  if ([path, written.text, written.base64].filter((each) => each !== undefined).length !== 1) {
    return 'give one of file, text and base64';
  }
  const type = written.type ?? (name === undefined ? undefined : mediaTypeOf(name));
  if (path === undefined) return { ...written, name, type };
  if (readFile === undefined) return 'only a scenario can name a file; give text or base64';
  const base64 = readFile(UPLOAD_PREFIX + path);
  return base64 === undefined ? `no file ${JSON.stringify(path)} beside the scenario` : { name, type, base64 };
}

/** In base64; undefined if there is no such file. */
export function readUpload(path: string, scenarioFile: string): string | undefined {
  const whole = resolve(dirname(scenarioFile), path);
  try {
    const entry = statSync(whole, { throwIfNoEntry: false });
    if (!entry?.isFile()) return undefined;
    if (entry.size <= MEGABYTES_MAX * 1e6) return readFileSync(whole, 'base64');
  } catch (error) {
    throw pathError(error, 'read') ?? error;
  }
  throw new UserError(EXIT.wrong, `${path} is too large for an upload; the limit is ${MEGABYTES_MAX} MB`);
}

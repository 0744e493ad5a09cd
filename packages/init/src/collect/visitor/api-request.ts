// Makes a request for an operation of an API, with values that fit its schemas.

import type { Outgoing } from '../../http/lab-client.js';
import { wordsOf } from '../../http/values.js';
import type { Filler } from './field-values.js';
import type { FileFiller } from './file-values.js';
import { type Part, encodeForm, isMultipart } from './form.js';
import { ApiDocument, type ApiObject, type ApiOperation, listOf, objectOf } from './openapi.js';

const DEPTH_MAX = 5;
/** Schemas that refer to each other would multiply. */
const VALUES_MAX = 500;

const isFile = ({ format, type, contentMediaType }: ApiObject): boolean =>
  format === 'binary' || type === 'file' || contentMediaType !== undefined;

export const exampleOf = (schema: ApiObject): unknown =>
  schema['const']
  ?? schema['default']
  ?? schema['example']
  ?? listOf(schema['examples'])[0]
  ?? listOf(schema['enum'])[0];

export class ApiRequest {
  private count = 0;

  /** With `usesExamples`, optional values are sent too where the document has an example. */
  constructor(
    private readonly document: ApiDocument,
    private readonly fill: Filler,
    private readonly usesExamples = false,
    private readonly attach?: FileFiller,
  ) {}

  /** `url` has the parameters of the path already. */
  for({ method, parameters, body }: ApiOperation, url: URL): Outgoing {
    const headers: Record<string, string> = { accept: 'application/json' };
    for (const { name, place, schema } of parameters.filter(({ isRequired }) => isRequired)) {
      const value = String(exampleOf(schema) ?? this.valueOf(name, schema, true, 1));
      if (place === 'query') url.searchParams.set(name, value);
      if (place === 'header' && /^[\w-]+$/.test(name) && !/auth|key$/i.test(name))
        headers[name.toLowerCase()] = value.replace(/\s+/g, ' ');
    }
    if (body === undefined || method === 'GET') return { method, url, headers };
    const { contentType, body: text } = this.encode(body);
    return { method, url, headers: { ...headers, 'content-type': contentType }, body: text };
  }

  private encode({ mediaType, schema }: NonNullable<ApiOperation['body']>): { contentType: string; body: string } {
    const isJson = mediaType.includes('json');
    const value = this.valueOf('content', isJson ? { type: 'object', ...this.flattened(schema) } : schema, true, 0);
    if (!mediaType.includes('form')) {
      return { contentType: mediaType, body: isJson ? JSON.stringify(value ?? {}) : String(value) };
    }
    const files = this.fileFieldsOf({ mediaType, schema });
    const texts = Object.entries(objectOf(value)).flatMap(([name, each]): Part[] =>
      files.has(name) ? [] : [[name, String(each)]],
    );
    const attached = [...files].flatMap(([name, accept]): Part[] =>
      this.attach ? [[name, this.attach(name, accept)]] : [],
    );
    return encodeForm([...texts, ...attached], mediaType);
  }

  /** By their names, with the media types that they take. */
  fileFieldsOf(body: ApiOperation['body']): Map<string, string> {
    const properties = body && isMultipart(body.mediaType) ? this.flattened(body.schema)['properties'] : {};
    return new Map(
      Object.entries(objectOf(properties)).flatMap(([name, written]) => {
        const own = this.flattened(written);
        const schema = own['type'] === 'array' ? this.flattened(own['items']) : own;
        return isFile(schema) ? [[name, String(schema['contentMediaType'] ?? '')]] : [];
      }),
    );
  }

  private valueOf(name: string, written: unknown, isRequired: boolean, depth: number): unknown {
    const schema = this.flattened(written);
    if (depth > DEPTH_MAX || this.count > VALUES_MAX || (schema['readOnly'] && depth > 0)) {
      return undefined;
    }
    const type = [schema['type'] ?? (schema['properties'] ? 'object' : 'string')]
      .flat()
      .find((each) => each !== 'null');
    const example = exampleOf(schema);
    const isFree = (schema['const'] ?? schema['enum']) === undefined;
    if ((type === 'string' || type === 'file') && isFree) {
      return this.textOf(name, schema, isRequired);
    }
    if (!isRequired) return this.usesExamples ? example : undefined;
    if (type === 'object') return this.objectOf(schema, depth);
    if (type === 'array' && depth === 0) {
      return [this.valueOf(name, { type: 'object', ...this.flattened(schema['items']) }, true, 0)];
    }
    if (type === 'array') return example ?? [this.valueOf(name, schema['items'], true, depth + 1)];
    return example ?? (type === 'boolean' ? true : Math.max(1, Number(schema['minimum'] ?? 1)));
  }

  /** A field that holds no content, such as a type, takes its example. */
  private textOf(name: string, schema: ApiObject, isRequired: boolean): unknown {
    const field = { words: wordsOf(name), type: String(schema['format'] ?? 'text'), isRequired: isFile(schema) };
    const example = isRequired || this.usesExamples ? exampleOf(schema) : undefined;
    const literal = /^\^?(\w+)\$?$/.exec(String(schema['pattern'] ?? ''))?.[1];
    return literal ?? this.fill(field, '') ?? example ?? this.fill({ ...field, isRequired }, '');
  }

  private objectOf(schema: ApiObject, depth: number): object {
    // A body that may have any members gets those of its example, or a name.
    const shown = Object.entries(objectOf(schema['example'])).map(
      ([name, example]) => [name, { type: typeof example, example }] as const,
    );
    const declared = Object.entries(objectOf(schema['properties']));
    const properties =
      [declared, shown].find(({ length }) => length > 0) ?? (depth === 0 ? [['name', {}] as const] : []);
    const isRequired = (name: string): boolean => declared.length <= 1 || listOf(schema['required']).includes(name);
    return Object.fromEntries(
      properties
        .map(([name, each]) => [name, this.valueOf(name, each, isRequired(name), depth + 1)])
        .filter(([, value]) => value !== undefined),
    );
  }

  /** One schema of all parts of `allOf`, and the first of several choices. */
  private flattened(written: unknown): ApiObject {
    const { allOf, oneOf, anyOf, ...own } = this.document.resolve(written);
    if (++this.count > VALUES_MAX) return own;
    const choice = listOf(oneOf ?? anyOf)
      .filter((each) => objectOf(each)['type'] !== 'null')
      .slice(0, 1);
    return [...listOf(allOf), ...choice]
      .map((each) => this.flattened(each))
      .reduce(
        (all, part) => ({
          ...part,
          ...all,
          required: [...listOf(all['required']), ...listOf(part['required'])],
          ...(part['properties'] !== undefined && {
            properties: { ...objectOf(all['properties']), ...objectOf(part['properties']) },
          }),
        }),
        own,
      );
  }
}

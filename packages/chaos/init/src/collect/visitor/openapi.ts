// The operations of a document in OpenAPI 3 or Swagger 2. Documents are often a little wrong, so
// what cannot be read is passed over.

import { unescape } from 'node:querystring';
import { EXIT, UserError } from '@netreel/errors';
import { readTextFile } from '@netreel/scenario';
import { parseJson } from '@netreel/text';
import { parseApiYaml } from './api-yaml.js';

/** A mapping of the document. */
export type ApiObject = Readonly<Record<string, unknown>>;

export interface ApiParameter {
  readonly name: string;
  readonly place: string;
  readonly isRequired: boolean;
  readonly schema: ApiObject;
  /** Its `style`, `explode` and `contentType`. */
  readonly encoding: ApiObject;
}

export interface ApiBody {
  readonly mediaType: string;
  readonly schema: ApiObject;
  /** Those of a form's fields, by their names. */
  readonly encodings: ApiObject;
}

export interface ApiOperation {
  readonly method: string;
  /** With the path of the API's server, and parameters in braces. */
  readonly path: string;
  readonly parameters: readonly ApiParameter[];
  readonly body: ApiBody | undefined;
}

const FILE_LIMIT = { kind: 'an OpenAPI document', megabytes: 8 };
const METHODS = ['get', 'post', 'put'];
const MEDIA_TYPES = [
  /^application\/json\b/,
  /json|^(\*|application)\/\*/,
  /urlencoded/,
  /multipart/,
  /text\/plain|octet-stream/,
];
const REFERENCES_MAX = 10;
const SERVERS_MAX = 5;
/** The URL of a server that is not at a public name. */
const LOCAL = /^(?!(\w*:)?\/\/)|\/\/([\w-]+|[\d.]+|.*\.localhost)(:\d+)?(\/|$)/;

export const objectOf = (value: unknown): ApiObject =>
  typeof value === 'object' && value !== null ? (value as ApiObject) : {};
export const listOf = (value: unknown): readonly unknown[] => (Array.isArray(value) ? value : []);

export function readApiFile(file: string): ApiDocument {
  const document = parseApiDocument(readTextFile(file, FILE_LIMIT));
  if (typeof document === 'string') throw new UserError(EXIT.wrong, `${file}: ${document}`);
  return document;
}

/** A string says why the text is no such document. */
export function parseApiDocument(text: string): ApiDocument | string {
  const json = parseJson(text);
  const parsed = json === undefined ? parseApiYaml(text) : { root: json };
  if ('problem' in parsed) return parsed.problem;
  const { root } = parsed;
  const { openapi, swagger } = objectOf(root);
  if ((openapi ?? swagger) === undefined) {
    return 'this is no OpenAPI document: it has no key openapi or swagger';
  }
  const document = new ApiDocument(objectOf(root));
  return document.operations.length > 0
    ? document
    : 'it has no GET, POST or PUT under paths; references to other files are not followed';
}

export class ApiDocument {
  readonly operations: readonly ApiOperation[];

  /** `base` is the path of its server. Only that counts, as requests go to the lab. */
  constructor(
    private readonly root: ApiObject,
    base = basesOf(root)[0] ?? '',
  ) {
    this.operations = Object.entries(objectOf(root['paths']))
      .filter(([path]) => path.startsWith('/'))
      .flatMap(([path, written]) => {
        const item = this.resolve(written);
        return METHODS.filter((method) => item[method] && !objectOf(item[method])['deprecated']).map((method) =>
          this.operationOf(
            method,
            (basesOf(objectOf(item[method]))[0] ?? basesOf(item)[0] ?? base) + path,
            objectOf(item[method]),
            item,
          ),
        );
      });
  }

  /** The same API at each of its servers, the likeliest first. */
  get servers(): ApiDocument[] {
    return [
      this,
      ...basesOf(this.root)
        .slice(1, SERVERS_MAX)
        .map((base) => this.at(base)),
    ];
  }

  at(base: string): ApiDocument {
    return new ApiDocument(this.root, base);
  }

  /** The names of the headers that carry an API key, in lower case. */
  get keyHeaders(): string[] {
    const schemes = objectOf(this.root['components'])['securitySchemes'] ?? this.root['securityDefinitions'];
    return Object.values(objectOf(schemes))
      .map((each) => this.resolve(each))
      .filter((scheme) => scheme['in'] === 'header')
      .map(({ name }) => String(name).toLowerCase())
      .filter((name) => /^[\w-]+$/.test(name));
  }

  /** Follows references within the document. */
  resolve(value: unknown): ApiObject {
    let found = objectOf(value);
    for (let count = 0; count < REFERENCES_MAX && typeof found['$ref'] === 'string'; count++) {
      if (!found['$ref'].startsWith('#/')) return {};
      found = found['$ref']
        .split('/')
        .slice(1)
        .map((key) => unescape(key).replaceAll('~1', '/').replaceAll('~0', '~'))
        .reduce((parent, key) => objectOf(parent[key]), this.root);
    }
    return found;
  }

  private operationOf(method: string, path: string, operation: ApiObject, item: ApiObject): ApiOperation {
    const parameters = [...listOf(operation['parameters']), ...listOf(item['parameters'])]
      .map((each) => this.parameterOf(this.resolve(each)))
      // An operation's own parameter replaces that of its path.
      .filter(
        (each, index, all) => index === all.findIndex(({ name, place }) => name === each.name && place === each.place),
      );
    const content = objectOf(this.resolve(operation['requestBody'])['content']);
    const mediaType = chosenOf(Object.keys(content));
    const media = objectOf(content[mediaType ?? '']);
    const body =
      mediaType === undefined
        ? swaggerBodyOf(parameters, listOf(operation['consumes'] ?? this.root['consumes']).map(String))
        : { mediaType: concrete(mediaType), schema: this.schemaOf(media), encodings: objectOf(media['encoding']) };
    return { method: method.toUpperCase(), path, parameters, body };
  }

  private parameterOf(parameter: ApiObject): ApiParameter {
    const { name, in: place, required, style, explode, content, type, collectionFormat = 'csv' } = parameter;
    const [contentType, media] = Object.entries(objectOf(content))[0] ?? [];
    // In Swagger 2, a parameter is its own schema.
    const ofSwagger = type === 'array' && { style: collectionFormat, explode: collectionFormat === 'multi' };
    return {
      name: String(name),
      place: String(place),
      isRequired: required === true,
      schema: this.schemaOf({ schema: parameter, ...parameter, ...objectOf(media) }),
      encoding: { style, explode, contentType, ...ofSwagger },
    };
  }

  private schemaOf({ schema, example, examples }: ApiObject): ApiObject {
    const named = this.resolve(Object.values(objectOf(examples))[0])['value'];
    return { example: example ?? named, ...this.resolve(schema) };
  }
}

/** The paths of the servers that a document, a path or an operation names. */
function basesOf({ servers, basePath }: ApiObject): string[] {
  const urls = [...listOf(servers), ...(basePath === undefined ? [] : [{ url: basePath }])].map((server) => {
    const { url = '', variables } = objectOf(server);
    return String(url).replace(/\{([^{}]+)\}/g, (_, name: string) =>
      String(objectOf(objectOf(variables)[name])['default'] ?? ''),
    );
  });
  const paths = urls
    .sort((a, b) => Number(LOCAL.test(b)) - Number(LOCAL.test(a)))
    .map((url) => `/${url.replace(/^(\w*:)?\/\/[^/]*/, '')}`.replace(/^[./]+/, '/').replace(/\/$/, ''));
  return [...new Set(paths)];
}

const chosenOf = (types: readonly string[]): string | undefined =>
  MEDIA_TYPES.flatMap((pattern) => types.filter((each) => pattern.test(each)))[0];
const concrete = (mediaType: string): string => (mediaType.includes('*') ? 'application/json' : mediaType);

/** Swagger 2 describes a body among the parameters. */
function swaggerBodyOf(parameters: readonly ApiParameter[], consumes: readonly string[]): ApiBody | undefined {
  const whole = parameters.find(({ place }) => place === 'body');
  if (whole !== undefined)
    return { mediaType: concrete(chosenOf(consumes) ?? '*'), schema: whole.schema, encodings: {} };
  const fields = parameters.filter(({ place }) => place === 'formData');
  if (fields.length === 0) return undefined;
  const properties = Object.fromEntries(fields.map(({ name, schema }) => [name, schema]));
  const stated = fields.some(({ schema }) => schema['type'] === 'file')
    ? undefined
    : consumes.find((each) => each.includes('urlencoded'));
  return {
    mediaType: stated ?? 'multipart/form-data',
    schema: { properties, required: fields.filter(({ isRequired }) => isRequired).map(({ name }) => name) },
    encodings: Object.fromEntries(fields.map(({ name, encoding }) => [name, encoding])),
  };
}

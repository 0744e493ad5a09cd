// The operations of a document in OpenAPI 3 or Swagger 2. Documents are often a little wrong, so
// what cannot be read is passed over.

import { unescape } from 'node:querystring';
import { EXIT, UserError } from '@netreel/errors';
import { readTextFile } from '@netreel/scenario';
import { parse } from 'yaml';
import { parseJson } from '../../http/offers.js';

/** A mapping of the document. */
export type ApiObject = Readonly<Record<string, unknown>>;

export interface ApiParameter {
  readonly name: string;
  readonly place: string;
  readonly isRequired: boolean;
  readonly schema: ApiObject;
}

export interface ApiOperation {
  readonly method: string;
  /** With the path of the API's server, and parameters in braces. */
  readonly path: string;
  readonly parameters: readonly ApiParameter[];
  readonly body: { readonly mediaType: string; readonly schema: ApiObject } | undefined;
}

const FILE_LIMIT = { kind: 'an OpenAPI document', megabytes: 8 };
const METHODS = ['get', 'post', 'put'];
const MEDIA_TYPES = [/json|\*/, /urlencoded/, /multipart/, /text\/plain|octet-stream/];
const REFERENCES_MAX = 10;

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
  let root = parseJson(text);
  try {
    root ??= parse(text.replace(/\r\n?/g, '\n'), { merge: true, uniqueKeys: false, logLevel: 'error' });
  } catch (error) {
    return `it is neither JSON nor YAML: ${(error as Error).message.split('\n')[0]!.replace(/:$/, '')}`;
  }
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

  constructor(private readonly root: ApiObject) {
    const base = this.basePath();
    this.operations = Object.entries(objectOf(root['paths']))
      .filter(([path]) => path.startsWith('/'))
      .flatMap(([path, written]) => {
        const item = this.resolve(written);
        return METHODS.filter((method) => item[method] && !objectOf(item[method])['deprecated']).map((method) =>
          this.operationOf(method, base + path, objectOf(item[method]), item),
        );
      });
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

  /** Only the server's path counts: requests go to the lab. */
  private basePath(): string {
    const { url = this.root['basePath'] ?? '', variables } = objectOf(listOf(this.root['servers'])[0]);
    const filled = String(url).replace(/\{(\w+)\}/g, (_, name: string) =>
      String(objectOf(objectOf(variables)[name])['default'] ?? ''),
    );
    return `/${filled.replace(/^(\w*:)?\/\/[^/]*/, '')}`.replace(/^[./]+/, '/').replace(/\/$/, '');
  }

  private operationOf(method: string, path: string, operation: ApiObject, item: ApiObject): ApiOperation {
    const parameters = [...listOf(operation['parameters']), ...listOf(item['parameters'])]
      .map((each) => this.resolve(each))
      .map((each): ApiParameter => ({
        name: String(each['name']),
        place: String(each['in']),
        isRequired: each['required'] === true,
        schema: { example: each['example'], ...this.resolve(each['schema'] ?? each) },
      }));
    const content = objectOf(this.resolve(operation['requestBody'])['content']);
    const [mediaType] = MEDIA_TYPES.flatMap((pattern) => Object.keys(content).filter((each) => pattern.test(each)));
    const media = objectOf(content[mediaType ?? '']);
    const body =
      mediaType === undefined
        ? swaggerBodyOf(parameters)
        : {
            mediaType: mediaType.includes('*') ? 'application/json' : mediaType,
            schema: { example: media['example'], ...this.resolve(media['schema']) },
          };
    return { method: method.toUpperCase(), path, parameters, body };
  }
}

/** Swagger 2 describes a body among the parameters. */
function swaggerBodyOf(parameters: readonly ApiParameter[]): ApiOperation['body'] {
  const json = parameters.find(({ place }) => place === 'body');
  if (json !== undefined) return { mediaType: 'application/json', schema: json.schema };
  const fields = parameters.filter(({ place }) => place === 'formData');
  if (fields.length === 0) return undefined;
  const properties = Object.fromEntries(fields.map(({ name, schema }) => [name, schema]));
  return {
    mediaType: 'multipart/form-data',
    schema: { properties, required: fields.filter(({ isRequired }) => isRequired).map(({ name }) => name) },
  };
}

import { ApiRequest } from './api-request.js';
import { contentFiller } from './field-values.js';
import { type ApiDocument, parseApiDocument } from './openapi.js';

const SELF = { $ref: '#/definitions/Body' };

function requestFor(Body: object) {
  const parameters = [
    { in: 'body', schema: SELF },
    { in: 'query', name: 'n', required: true, type: 'integer', minimum: 3 },
  ];
  const document = parseApiDocument(
    JSON.stringify({
      swagger: '2.0',
      basePath: '/v2/',
      paths: { '/a': { post: { parameters } } },
      definitions: { Body },
    }),
  ) as ApiDocument;
  const operation = document.operations[0]!;
  return new ApiRequest(document, contentFiller('T')).for(operation, new URL(operation.path, 'http://site'));
}

test('a request has the required values of all parts of its schema, and a unique text', () => {
  const { url, body } = requestFor({
    allOf: [
      { required: ['id', 'due'], properties: { id: { readOnly: true }, due: { format: 'date' } } },
      { properties: { title: { anyOf: [{ type: 'null' }, { type: 'string' }] }, rank: { type: 'integer' } } },
    ],
  });
  expect([url.href, body]).toEqual(['http://site/v2/a?n=3', '{"due":"2030-01-02","title":"T"}']);
});

test.each([
  SELF,
  { allOf: [SELF, SELF] },
  { required: [...'abcdefgh'], properties: Object.fromEntries([...'abcdefgh'].map((name) => [name, SELF])) },
])('a schema that refers to itself gives a small body (%#)', (schema) => {
  expect(requestFor(schema).body!.length).toBeLessThan(5000);
});

test.each([
  ['{"openapi": ', 'neither JSON nor YAML'],
  ['<html>', 'no key openapi'],
  ['openapi: 3.0.0\npaths: { /a: { $ref: a.yaml }, /b: null }', 'other files are not followed'],
])('%j is refused', (text, cause) => {
  expect(parseApiDocument(text)).toContain(cause);
});

const documentOf = (root: object) => parseApiDocument(JSON.stringify({ openapi: '3.1.0', ...root })) as ApiDocument;

function sentBy(post: object, root = {}) {
  const document = documentOf({ ...root, paths: { '/a': { post } } });
  return new ApiRequest(document, contentFiller('T-1')).for(document.operations[0]!, new URL('http://site/a'));
}

test.each([
  [{ type: 'string', pattern: '^[A-Za-z]+$', example: 'Ann' }, 'Ann'],
  [{ type: 'string', pattern: '^\\d{5}$', example: 'wrong' }, expect.stringMatching(/^\d{5}$/)],
  [{ type: 'string', pattern: '(?P<python>x)' }, 'T-1'],
  [{ type: 'string', maxLength: 2 }, 'sa'],
  [{ type: 'string', format: 'time' }, '12:00:00Z'],
  [{ enum: [null, 'b'], default: 'gone' }, 'b'],
  [{ type: 'integer', exclusiveMinimum: 10, multipleOf: 5 }, 15],
  [{ type: 'number', minimum: 0, maximum: 1, exclusiveMaximum: true }, 0.5],
  [{ type: 'array', minItems: 2, items: { enum: ['a', 'b'] } }, ['a', 'b']],
])('%j gets a valid value', (name, value) => {
  const content = { 'application/json': { schema: { properties: { name } } } };
  expect(JSON.parse(sentBy({ requestBody: { content } }).body!)).toEqual({ name: value });
});

const LIST = { type: 'array', example: ['a', 'b'] };
const POINT = { type: 'object', properties: { x: { type: 'integer' } } };

test.each([
  [{ schema: LIST }, '?q=a&q=b'],
  [{ schema: LIST, explode: false }, '?q=a,b'],
  [{ schema: LIST, style: 'pipeDelimited' }, '?q=a|b'],
  [{ schema: POINT, style: 'deepObject' }, '?q[x]=1'],
  [{ content: { 'application/json': { schema: POINT } } }, '?q={"x":1}'],
  [LIST, '?q=a,b'],
])('the parameter %j is sent as %s', (parameter, search) => {
  const { url } = sentBy({ parameters: [{ name: 'q', in: 'query', required: true, ...parameter }] });
  expect(decodeURIComponent(url.search)).toBe(search);
});

test.each([
  ['multipart/form-data', {}, 'name="p"\r\nContent-Type: application/json\r\n\r\n{"x":1}'],
  ['application/x-www-form-urlencoded', { style: 'deepObject' }, 'p%5Bx%5D=1'],
])('an object in %s is sent as its encoding says', (type, p, part) => {
  const content = { [type]: { schema: { properties: { p: POINT } }, encoding: { p } } };
  expect(sentBy({ requestBody: { content } }).body).toContain(part);
});

test('a form of Swagger 2 has the media type that its API consumes', () => {
  const parameters = [{ name: 'title', in: 'formData', type: 'string' }];
  expect(sentBy({ parameters }, { consumes: ['application/x-www-form-urlencoded'] }).body).toBe('title=T-1');
});

test('a local server is tried before a public one, and a path may have its own', () => {
  const { servers } = documentOf({
    servers: [{ url: 'https://example.com/mock' }, { url: 'http://localhost:8080/api' }],
    paths: { '/a': { get: {} }, '/b': { get: {}, servers: [{ url: '/own' }] } },
  });
  expect(servers.map(({ operations }) => operations.map(({ path }) => path).join())).toEqual([
    '/api/a,/own/b',
    '/mock/a,/own/b',
  ]);
});

test('YAML may have many aliases, but none that multiply', () => {
  const head = 'openapi: 3.0.0\npaths: { /a: { get: {} } }\nx0: &x0 [a]\n';
  const level = (number: number) => `x${number + 1}: &x${number + 1} [${`*x${number},`.repeat(200)}]\n`;
  expect(parseApiDocument(head + level(0))).toHaveProperty('operations');
  expect(parseApiDocument(head + [0, 1, 2].map(level).join(''))).toContain('aliases expand to too many values');
  expect(parseApiDocument(`${head}y: ${'['.repeat(200)}`)).toContain('nested deeper');
});

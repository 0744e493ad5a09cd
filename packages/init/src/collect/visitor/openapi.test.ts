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

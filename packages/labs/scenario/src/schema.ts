// The JSON Schema of scenario files, for editors: made from the same shapes that read them.

import { z } from 'zod';
import { OPERATION_KEYS } from './workloads/clients-plan.js';
import { faultShape } from './faults/shape.js';
import { operationShape } from './workloads/operation-shape.js';
import { requestsShape } from './workloads/request-shape.js';
import { alwaysShape, happeningShape, scenarioShape, stepOptions } from './shape.js';
import { STEP_ACTIONS } from './steps/step-actions.js';
import { visitShape, workloadShape } from './workloads/shape.js';

type JsonSchema = Record<string, unknown>;

const VARIABLE = { type: 'string', pattern: '^\\$\\{[\\w-]+\\}$' };
const DRAWN = {
  type: 'object', required: ['random'], additionalProperties: false,
  properties: { random: { type: 'string', description: '2 of hosts, 1 of [a, b, c], 5s to 20s, 1 to 10' } },
};

/** What is written for a shape, with variables and draws wherever a value may stand. */
function written(shape: z.ZodType): JsonSchema {
  const schema = z.toJSONSchema(shape, { io: 'input', unrepresentable: 'any', reused: 'inline',
    target: 'draft-7' }) as JsonSchema;
  delete schema['$schema'];
  return loosened(schema);
}

function loosened(schema: JsonSchema): JsonSchema {
  const inner: JsonSchema = {};
  for (const [key, value] of Object.entries(schema)) {
    inner[key] = key === 'properties' || key === 'patternProperties'
      ? Object.fromEntries(Object.entries(value as JsonSchema).map(([name, each]) =>
        [name, orVariable(loosened(each as JsonSchema))]))
      : Array.isArray(value) ? value.map((each: unknown) => (isSchema(each) ? loosened(each) : each))
        : isSchema(value) ? loosened(value) : value;
  }
  return inner;
}

const isSchema = (value: unknown): value is JsonSchema => typeof value === 'object' && value !== null
  && !Array.isArray(value);

function orVariable(schema: JsonSchema): JsonSchema {
  const { description, default: usual, ...type } = schema;
  return { ...(description === undefined ? {} : { description }), ...(usual === undefined ? {} : { default: usual }),
    anyOf: [type, { $ref: '#/definitions/placeholder' }] };
}

const REQUEST_KEYS = ['requests', 'setup', 'login', 'once'];
const STEPS = { type: 'array', items: { $ref: '#/definitions/step' } };
const VALUES = { type: 'object', description: 'Variables, used as ${NAME}' };

/** All operations have one shape, which the schema holds once. */
/** A script lasts as long as its steps do. */
const WORKLOAD_NEEDS = { required: ['name', 'from'], anyOf: [{ required: ['for'] }, { required: ['script', 'dump'] }] };

function workloadSchema(shape: z.ZodType): JsonSchema {
  const operation = { $ref: '#/definitions/operation' };
  const { properties, ...schema } = written(shape) as { properties: Record<string, JsonSchema> };
  const shared = Object.entries(properties).map(([key, { description }]): [string, JsonSchema] => {
    if (key === 'operations') return [key, { type: 'object', additionalProperties: operation, description }];
    if (REQUEST_KEYS.includes(key)) return [key, { $ref: '#/definitions/requests', description }];
    return [key, OPERATION_KEYS.includes(key) ? { ...operation, description } : properties[key]!];
  });
  return { ...schema, properties: Object.fromEntries(shared) };
}

function stepSchema(): JsonSchema {
  const options = (written(stepOptions)['properties'] ?? {}) as JsonSchema;
  const shared: JsonSchema = { fault: { $ref: '#/definitions/fault' }, together: STEPS,
    workload: { ...workloadSchema(workloadShape), ...WORKLOAD_NEEDS }, visit: workloadSchema(visitShape) };
  const actions = Object.entries(STEP_ACTIONS).map(([name, { shape, description }]) =>
    [name, { ...shared[name] ?? written(shape), description }]);
  return {
    type: 'object',
    description: 'A host name with a command, or another action',
    properties: {
      ...options,
      ...Object.fromEntries(actions),
      each: { type: 'object', description: 'Steps for each value: { host: hosts, n: 1 to 3 }' },
      repeat: { description: 'How often the steps run', anyOf: [{ type: 'integer', minimum: 0 }, { type: 'string' }] },
      do: { ...STEPS, description: 'The steps that each or repeat runs' },
      use: { type: 'string', description: 'Name of a template to run' },
      include: { type: 'string', description: 'A file with steps' },
      with: VALUES,
    },
    additionalProperties: { type: ['string', 'boolean'], description: 'A command line, as typed on that host' },
  };
}

/** The whole schema, as it is published beside the documentation. */
export function scenarioSchema(): JsonSchema {
  const root = written(scenarioShape);
  const properties = root['properties'] as JsonSchema;
  const happenings = { type: 'array', items: written(happeningShape) };
  return {
    $schema: 'http://json-schema.org/draft-07/schema#',
    title: 'A scenario of Netreel',
    type: 'object',
    properties: {
      ...properties,
      vars: VALUES,
      sweep: { type: 'object', description: 'Values of variables and of seed; netreel run runs every combination' },
      templates: { type: 'object', additionalProperties: STEPS, description: 'Steps by name, for use' },
      include: { description: 'Files whose variables, templates and lab (hosts, underlay, stack, …) are imported',
        anyOf: [{ type: 'string' }, { type: 'array', items: { type: 'string' } }] },
      included: { type: 'object', description: 'Texts of included files, by name' },
      shared: { type: 'array', description: 'Digests of the shared folders' },
      steps: { ...STEPS, description: scenarioShape.shape.steps.description },
      always: { type: 'array', items: written(alwaysShape), description: 'Checks that must always pass' },
      never: { ...happenings, description: 'Events that must not happen' },
      sometimes: { ...happenings, description: 'Events that must happen at least once' },
    },
    anyOf: [{ required: ['hosts'] }, { required: ['include'] }],
    additionalProperties: false,
    definitions: { step: stepSchema(), fault: written(faultShape), operation: written(operationShape),
      requests: written(requestsShape), placeholder: { anyOf: [VARIABLE, DRAWN] } },
  };
}

const LINE_LENGTH_MAX = 160;

/** Indented JSON in which a short value keeps to one line. Indenting all would double the schema's size. */
export function schemaText(value: unknown = JSON.parse(JSON.stringify(scenarioSchema())), indent = ''): string {
  const line = JSON.stringify(value);
  if (typeof value !== 'object' || value === null || line.length <= LINE_LENGTH_MAX) return line;
  const [open, close] = Array.isArray(value) ? '[]' : '{}';
  const members = Object.entries(value).map(([key, each]) =>
    `${indent}  ${Array.isArray(value) ? '' : `${JSON.stringify(key)}: `}${schemaText(each, `${indent}  `)}`);
  return `${open}\n${members.join(',\n')}\n${indent}${close}`;
}

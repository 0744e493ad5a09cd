// The sources of the library's types of labs, faults, workloads and measures, from the shapes of scenarios.

import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { availabilityShape, faultShape, scenarioShape, workloadShape } from '@netreel/scenario';
import { measureShape } from '../../../packages/labs/scenario/src/measure/shape.js';
import { clientsKeys } from '../../../packages/labs/scenario/src/workloads/clients-plan.js';
import { commandsKeys } from '../../../packages/labs/scenario/src/workloads/commands-shape.js';
import { optionName } from '../../../packages/labs/scenario/src/options.js';
import { type Own, ShapeTypes, commentOf, memberOf } from './shape-types.js';

const ROOT = join(__dirname, '../../..');
const FOLDER = 'packages/interfaces/library/src/types';

/** Each named type: its file, the path of the first key that has it, and its comment. */
const DECLARED: Readonly<Record<string, readonly [file: string, path: string, description: string]>> = {
  Fault: [
    'fault',
    'fault',
    'A fault, with the same keys as in scenarios: its kinds, the affected traffic or hosts, and a '
      + "duration. It needs one kind, such as `{ partition: [['host1'], ['host2', 'host3']] }` or `{ loss: "
      + "'10%', from: 'host1' }`",
  ],
  LabOptions: [
    'lab',
    '',
    'Options of {@link startLab}: the keys of a scenario that describe a lab. Paths count from the working folder',
  ],
  Distribution: ['lab', 'disk.sync', 'A time that is drawn for each event'],
  HostOptions: ['network', 'hosts.*', 'The settings of one host'],
  DaemonOptions: ['network', 'hosts.*.daemon', 'Settings of a Docker daemon, named as in daemon.json'],
  UnderlayOptions: ['network', 'underlay', 'The physical network between the hosts'],
  ComposeOptions: ['project', 'compose', 'A Compose project with its settings'],
  StackOptions: [
    'project',
    'stack',
    'A stack with its settings. Like `docker stack deploy`, it reads no `.env` and no override file by itself',
  ],
  SwarmOptions: ['project', 'swarm', 'A swarm of all hosts'],
  OutsideOptions: [
    'project',
    'outside.*',
    'A service outside the lab, such as a payment API. It needs `answers`, `har` or `container`',
  ],
  WorkloadOptions: ['workload', 'workload', "The keys of a scenario's `workload`"],
  AvailabilityOptions: ['workload', 'availability', "How well a workload's requests must be answered"],
  CommandTemplate: ['commands', 'workload.commands', 'Test commands by their kinds'],
  CommandElsewhere: ['commands', 'workload.commands.first', 'A test command that has a place of its own'],
  Pause: ['workload', 'workload.pause', 'A time without requests'],
  FormFile: ['operation', 'workload.requests.multipart.*', 'A file in a form'],
  Upload: ['operation', 'workload.requests.upload', 'A file as the body of a request'],
  StatementOptions: ['operation', 'workload.transactions.setup', 'A line to a session, in its long form'],
  ChangeOptions: ['operation', 'workload.subscriptions.publish', 'A change of a feed, in its long form'],
  RequestOptions: ['operation', 'workload.requests', 'An HTTP request'],
  OperationOptions: [
    'operation',
    'workload.read',
    'An operation in its long form, with one of `http`, `run`, `call` and `client`',
  ],
  TransactionOptions: [
    'operation',
    'workload.transactions',
    "Either `client`, or the statements for the workload's `session`",
  ],
  SubscriptionOptions: ['operation', 'workload.subscriptions', 'Either `client`, or `publish` and `subscribe`'],
  MeasureOptions: ['measure', 'measure', 'One measure: a source, such as `workload` or `link`, and the figure to take'],
  MeasureEvent: ['measure', 'measure.from', 'An event at which a measure begins or ends'],
};

const orNumber: Own = { type: (usual) => usual.replace(/\bstring(?!\])/g, 'string | number') };
const listOrNumber: Own = { type: () => 'string | readonly (string | number)[]' };

/** Where the library differs from a scenario. `^` begins a whole path. */
const OWN: Readonly<Record<string, Own>> = {
  '^name': { description: "Name of the recording; the running test's name by default" },
  '^seed': { description: "The seed of all random numbers. The environment's `NETREEL_SEED` by default, else 1" },
  '^hosts': {
    description: 'How many hosts, `host1` and so on, their names, or their settings by name. One by default',
  },
  '^engine': {
    type: () => 'number | string | { readonly [host: string]: number | string }',
    description:
      "The version of Docker Engine: of all hosts, or of each by its name. The environment's "
      + '`NETREEL_ENGINE` by default, else 29',
  },
  '^images': {
    type: () => 'Images | Names',
    description:
      "Images of your own by name, with programs that the test defines. Or `'any'`, which runs a stand-in "
      + "for every unknown image, `'real'`, a file of images, or a list of these. `{ postgres: 'real' }` "
      + 'chooses for one image',
  },
  '^behaviour': { type: (usual) => usual.replace(/readonly \("[^)]*\)/g, 'readonly string') },
  '^instant-pulls': { description: 'The pull of an image takes no time (default: false)' },
  'hosts.*.engine': orNumber,
  'step': orNumber,
  'ended': orNumber,
  'measure.of': orNumber,
  'by': orNumber,
  'at-least': orNumber,
  'at-most': orNumber,
  'queue': orNumber,
  'ecn-threshold': orNumber,
  'topology.attach': orNumber,
  'uniform': { type: () => 'string | readonly [Duration, Duration]' },
  'samples': listOrNumber,
  'call': {
    type: () => 'string | OperationFunction',
    description: 'A function of the test, or FILE.js#EXPORT in the container',
  },
  'fault.id': { description: 'Its name; generated by default' },
  'workload.name': { description: 'Its name in messages and measures (default: workload)' },
  'workload.from': {
    description: 'The container or host, or `router`, where it runs. Functions of the test need none',
  },
  'workload.model': { type: () => 'Model<unknown> | string', description: 'A model, or FILE#EXPORT of one' },
  'workload.arrivals': { description: 'Even, poisson, or in place of rate a distribution of the gaps (default: even)' },
};

/** Members that a scenario lacks. */
const FURTHER_MEMBERS: Readonly<Record<string, readonly string[]>> = {
  LabOptions: [
    memberOf(
      'include?',
      'Names',
      'Files that describe the lab, as for the key `include` of a scenario. Another option replaces their key',
    ),
    memberOf(
      'vars?',
      '{ readonly [name: string]: string | number | boolean }',
      'Values of the variables of those files',
    ),
    memberOf('within?', 'Duration', 'Timeout of a command line: 10 minutes of virtual time by default'),
    memberOf('defaults?', 'number', '@deprecated It has no effect'),
  ],
  WorkloadOptions: [
    memberOf(
      'availability?',
      'AvailabilityOptions | readonly AvailabilityOptions[]',
      'Required success rate and latency',
    ),
  ],
};

const keysBesideLoad = Object.keys({ ...clientsKeys, ...commandsKeys })
  .filter((key) => key !== 'clients')
  .map((key) => `'${optionName(workloadShape, key)}'`);

/** Each with its file and its comment. */
const ALIASES: Readonly<Record<string, readonly [file: string, type: string, description: string]>> = {
  Share: ['fault', '`${number}%`', "A percentage, such as `'10%'`"],
  Names: ['fault', 'string | readonly string[]', "One name or several. In a fault, `'hosts'` stands for all hosts"],
  TimeDistribution: ['lab', 'Duration | Distribution', 'A fixed time, or one that is drawn'],
  AnswerPatterns: [
    'operation',
    'string | number | boolean | readonly (string | number | boolean)[]',
    "HTTP statuses, `'exit 3'`, texts that occur in an answer, or `'/expressions/'`",
  ],
  TestCommands: [
    'commands',
    'string | CommandElsewhere | readonly (string | CommandElsewhere)[]',
    'One command line or several',
  ],
  WorkloadRequest: [
    'operation',
    'string | RequestOptions',
    'A line such as `POST https://web/login`, or its long form',
  ],
  WorkloadOperation: [
    'operation',
    'OperationFunction | string | OperationOptions',
    'A function of the test, or what a scenario takes',
  ],
  LoadOptions: [
    'workload',
    `WorkloadOptions & { readonly [Key in ${keysBesideLoad.join(' | ')}]?: never }`,
    'A workload that only sends requests',
  ],
  CommandsOptions: [
    'workload',
    "WorkloadOptions & (Required<Pick<WorkloadOptions, 'commands'>> | Required<Pick<WorkloadOptions, 'timeline'>>)",
    'A workload of test commands',
  ],
};

const IMPORTED: Readonly<Record<string, string>> = {
  Duration: '../duration',
  Model: '../history',
  Images: '../image',
  OperationFunction: '../workload',
};

/** By their paths in the repository. */
export function libraryTypes(): Map<string, string> {
  const declarations = [...declaredTypes(), ...aliases()];
  const places = { ...IMPORTED, ...Object.fromEntries(declarations.map(({ name, file }) => [name, `./${file}`])) };
  return new Map(
    [...new Set(declarations.map(({ file }) => file))].map((file) => {
      const body = declarations.flatMap((each) => (each.file === file ? each.text : [])).join('\n\n');
      const code = body.replace(/\/\*[^]*?\*\//g, '');
      const used = Object.entries(places).filter(
        ([name, place]) => place !== `./${file}` && new RegExp(`\\b${name}\\b`).test(code),
      );
      const imports = [...new Set(used.map(([, place]) => place))].map((from) => {
        const names = used.flatMap(([name, place]) => (place === from ? name : [])).join(', ');
        return `import type { ${names} } from '${from}.js';`;
      });
      const path = `${FOLDER}/${file}.ts`;
      const head = '// pnpm reference generates this file from the shapes of scenarios.';
      return [path, formatted(path, [head, imports.join('\n'), body].join('\n\n'))];
    }),
  );
}

function declaredTypes() {
  const names = Object.fromEntries(Object.entries(DECLARED).map(([name, [, path]]) => [path, name]));
  const types = new ShapeTypes({ names, own: OWN });
  types.typeOf(scenarioShape, []);
  const parts = { fault: faultShape, workload: workloadShape, availability: availabilityShape, measure: measureShape };
  for (const [key, shape] of Object.entries(parts)) types.typeOf(shape, [key]);
  const shortened = (text: string): string =>
    Object.entries(ALIASES).reduce(
      (all, [name, [, type]]) => all.replaceAll(type, name),
      text.replaceAll('(string)[]', 'string[]'),
    );
  return [...types.names].map(([type, name]) => {
    const [file, , description] = DECLARED[name]!;
    const members = [shortened(type).slice(0, -2), ...(FURTHER_MEMBERS[name] ?? []), '}'].join('\n');
    return { name, file, text: `${commentOf(description)}export interface ${name} ${members}` };
  });
}

const aliases = () =>
  Object.entries(ALIASES).map(([name, [file, type, description]]) => ({
    name,
    file,
    text: `${commentOf(description)}export type ${name} = ${type};`,
  }));

const formatted = (path: string, input: string): string =>
  execFileSync(join(ROOT, 'test/lint/node_modules/.bin/oxfmt'), ['--stdin-filepath', path], {
    cwd: ROOT,
    input,
    encoding: 'utf8',
  });

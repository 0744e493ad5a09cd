// What a scenario file may say. One description: it checks, it gives the types, its messages are what the user reads.

import { rooms } from '@netreel/protocol';
import { quirkNames } from '@netreel/sim';
import { HISTORY_CHECKS, LAB_CHECKS } from '@netreel/views';
import { z } from 'zod';
import { exploreShape } from './explore-shape.js';
import { recordName } from './fault-rules.js';
import { hostsShape, underlayShape } from './host-shape.js';
import { duration, flag, names, oneOf, size, text, textMatch, whole, word } from './values.js';
import { imagesShape } from './image-shape.js';
import { shareShape, sharedShape } from './share.js';
import { availabilityShape } from './workload-shape.js';

const expectation = z.strictObject({
  exit: whole(0, 255).optional(),
  stdout: textMatch.optional(),
  stderr: textMatch.optional(),
  not: textMatch.optional(),
});

/** Keys of a step beside the one that says what it does. */
export const stepOptions = z.strictObject({
  title: text.optional(),
  at: duration.optional(),
  background: flag.optional(),
  expect: expectation.optional(),
  within: duration.optional(),
  save: z.string().regex(/^[A-Za-z_][A-Za-z0-9_]*$/, 'a saved output is named by letters, digits and _').optional(),
});

const steps = z.array(z.record(z.string(), z.unknown(), { error: ({ input }) =>
  `expected a step of a scenario, such as host1: docker ps, not ${typeof input === 'string' ? JSON.stringify(input)
    : input === null ? 'nothing' : 'this'}` }),
{ error: ({ input }) => (typeof input === 'object' && input !== null
  ? 'steps are a list: a dash stands in front of each, such as - host1: docker ps' : undefined) });

export const lines = { duration, names, seed: whole(0), steps, word };

/** Types of all records. */
const EVENTS: ReadonlySet<string> = new Set(rooms.flatMap(({ table }) => Object.keys(table)));

const KNOWN = Object.keys({ ...LAB_CHECKS, ...HISTORY_CHECKS });
/** A check of the lab: one of ours, or `FILE.ts#NAME`. */
const checkName = z.string().refine((name) => KNOWN.includes(name) || /\.[mc]?[jt]s(#\w+)?$/.test(name),
  `known checks are ${KNOWN.join(', ')}, or your own by file and name, such as checks.ts#sound`);

/** What is asked once the run is over may be asked of its packets, too. */
const finalCheck = z.literal('no-packet-without-reason').or(checkName);

export const checkList = checkName.transform((name) => [name]).or(z.array(checkName).min(1));

export const alwaysShape = checkName.transform((name) => ({ name, within: undefined as number | undefined }))
  .or(z.record(checkName, z.strictObject({ within: duration }))
    .refine((check) => Object.keys(check).length === 1, 'one check at a time, such as tables-agree: { within: 10s }')
    .transform((check) => {
      const [[name, { within }]] = Object.entries(check) as [[string, { within: number | undefined }]];
      return { name, within };
    }));

/** An event of some node: what must not happen, or has to. */
export const happeningShape = z.string().transform((event) => ({ event })).or(z.strictObject({ event: z.string(),
  on: names.optional(), about: text.optional(), times: whole(1).optional() }))
  .transform((given): { event: string; on?: string[] | undefined; about?: string | undefined;
    times?: number | undefined } => ({ ...given, event: recordName(given.event) }))
  .refine(({ event }) => EVENTS.has(event), 'expected an event that histories have, such as network peer left; ' +
    '`netreel events RUN` shows them');

/** Pings from each to each. */
export const reachShape = names.transform((from) => ({ from, to: undefined as string[] | undefined }))
  .or(z.strictObject({ from: names, to: names }));

const quirk = oneOf(quirkNames as readonly string[], `a bug of Docker is named by one of ${quirkNames.join(', ')}`);

/** To the names of the bugs that are mended; undefined for those that the imitated engine has not. */
const behaviour = z.union([
  oneOf(['faithful', 'fixed']).transform((word) => (word === 'fixed' ? quirkNames : [])),
  z.strictObject({ fixed: z.array(quirk) }).transform(({ fixed }) => fixed),
  z.strictObject({ faithful: z.array(quirk) })
    .transform(({ faithful }) => quirkNames.filter((name) => !faithful.includes(name))),
], { error: 'behaviour is faithful (with all known bugs of Docker), fixed (without), { fixed: [NAME, …] } or ' +
  `{ faithful: [NAME, …] }; names are ${quirkNames.join(', ')}` });

export const scenarioShape = z.strictObject({
  name: word.describe('What the scenario is about; the name of its file if not said'),
  seed: whole(0).default(1),
  files: z.record(z.string(), text).optional(),
  images: imagesShape.optional()
    .describe('Images beside the catalogue: any (stand-ins for unknown names), a file, descriptions, or a list'),
  share: shareShape.optional().describe('Folders of this machine that every host has: ./shop lies there as /shop'),
  shared: sharedShape.optional().describe('What was read of them, where a recorded run carries its scenario'),
  hosts: hostsShape,
  underlay: underlayShape,
  coordinator: flag.default(true).describe('Whether overlay networks span hosts without a swarm. With false, hosts '
    + 'share them only after docker swarm join, as real engines do'),
  behaviour: behaviour.optional(),
  gossip: z.strictObject({
    'largest-sync': size.describe('Where Docker refuses a bulk sync (large-syncs-refused): at 20MB, or at this'),
  }).optional(),
  'flow-cache': flag.optional()
    .describe('With false, every packet takes the kernel\'s slow path. The history is the same'),
  'think-time': duration.default(100_000_000),
  'step-limit': duration.default(600_000_000_000),
  steps: steps.default([]),
  meanwhile: steps.optional(),
  explore: exploreShape.optional(),
  always: z.array(z.unknown()).default([]),
  eventually: finalCheck.transform((name) => [name]).or(z.array(finalCheck).min(1)).default([]),
  availability: availabilityShape.transform((one) => [one]).or(z.array(availabilityShape)).default([])
    .describe('How well the requests of workloads are answered'),
  never: z.array(z.unknown()).default([]),
  sometimes: z.array(z.unknown()).default([]),
});

export type ScenarioShape = z.output<typeof scenarioShape>;

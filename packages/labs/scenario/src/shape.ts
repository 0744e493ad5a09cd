// What a scenario file may say. One description: it checks, it gives the types, its messages are what the user reads.

import { readDate } from '@netreel/network-history';
import { rooms } from '@netreel/protocol';
import { quirkNames } from '@netreel/sim';
import { HISTORY_CHECKS, LAB_CHECKS } from '@netreel/views';
import { z } from 'zod';
import { diskShape, serviceTimesShape } from './lab/capacity-shape.js';
import { composeShape, stackShape } from './compose/shape.js';
import { daemonShape } from './lab/daemon-shape.js';
import { drillShape } from './drill/drill-shape.js';
import { engineShape } from './lab/engine-shape.js';
import { exploreShape } from './search/explore-shape.js';
import { recordName } from './checks/record-name.js';
import { cloneShape, coresShape, hostsShape, underlayShape } from './lab/host-shape.js';
import { gossipShape } from './lab/gossip.js';
import { duration, flag, names, oneOf, port, text, textMatch, whole, word } from './values.js';
import { imagesShape } from './lab/image-shape.js';
import { settingKeys } from './lab/lab-settings.js';
import { measuresShape } from './measure/shape.js';
import { outsideShape } from './outside/shape.js';
import { programsShape } from './lab/programs.js';
import { digestShape, ignoreShape, ownerShape, shareShape, sharedShape } from './lab/share.js';
import { sharedStorageShape, swarmShape } from './swarm/shape.js';
import { availabilityShape } from './workloads/shape.js';

const expectation = z.strictObject({
  exit: whole(0, 255).optional().describe('Exit status (default: 0)'),
  stdout: textMatch.optional().describe('Text that standard output contains, or a /regular expression/'),
  stderr: textMatch.optional().describe('The same for standard error'),
  not: textMatch.optional().describe('Text or /regular expression/ that must not be printed'),
});

/** Keys of a step beside the one that says what it does. */
export const stepOptions = z.strictObject({
  title: text.optional().describe('Heading of the step in reports'),
  at: duration.optional().describe('Virtual time before which the step does not start'),
  background: flag.optional().describe('Start the next step without waiting for this command'),
  expect: expectation.optional().describe('What the command must print and return'),
  within: duration.optional().describe('Retry every second for this long until the expectation holds'),
  save: z.string().regex(/^[A-Za-z_][A-Za-z0-9_]*$/, 'a variable name consists of letters, digits and _').optional()
    .describe('Keep standard output; later commands use it as ${NAME}'),
  resets: z.union([z.string().transform((name) => [name]), z.array(z.string())],
    { error: 'expected the name of a checked workload, or a list of them' }).optional()
    .describe('Checked workloads whose data this command changes or ends on purpose. Their final reads come first. '
      + 'The command must keep all other data; `[]` says so for all'),
  drawn: flag.optional().describe('Set by a search or a drill on the steps that it adds. From such a step on, faults '
    + 'need no hits, and commands under meanwhile may fail'),
});

const steps = z.array(z.record(z.string(), z.unknown(), { error: ({ input }) =>
  `expected a step of a scenario, such as host1: docker ps, not ${typeof input === 'string' ? JSON.stringify(input)
    : input === null ? 'nothing' : 'this'}` }),
{ error: ({ input }) => (typeof input === 'object' && input !== null
  ? 'steps are a list: put a dash before each, such as - host1: docker ps' : undefined) });

export const lines = { awaited: z.literal('setup_complete'), duration, names, seed: whole(0), steps, word };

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
  .or(z.record(checkName, z.strictObject({ within: duration.describe('How long a violation is tolerated') }))
    .refine((check) => Object.keys(check).length === 1, 'one check at a time, such as tables-agree: { within: 10s }')
    .transform((check) => {
      const [[name, { within }]] = Object.entries(check) as [[string, { within: number | undefined }]];
      return { name, within };
    }));

/** An event of some node: what must not happen, or has to. */
export const happeningShape = z.string().transform((event) => ({ event })).or(z.strictObject({
  event: z.string().describe('An event type, as netreel events prints it'),
  on: names.optional().describe('Only events of these nodes'),
  about: text.optional().describe('Only events that mention this name or address'),
  times: whole(1).optional().describe('How many events make a match (default: 1)'),
}))
  .transform((given): { event: string; on?: string[] | undefined; about?: string | undefined;
    times?: number | undefined } => ({ ...given, event: recordName(given.event) }))
  .refine(({ event }) => EVENTS.has(event), 'expected an event type, such as network peer left; ' +
    '`netreel events RUN` shows them');

/** Pings from each to each, or probes of listening ports. */
export const reachShape = names.transform((from) => ({ from, to: undefined as string[] | undefined, port: undefined }))
  .or(z.strictObject({
    from: names.describe('Containers or hosts that ping. With outside or neighbour, ports are probed instead'),
    to: names.describe('Their targets'),
    port: port.optional().describe('Probe this listening port instead of pinging: 5432, 53/udp or any'),
  }));

const quirk = oneOf(quirkNames as readonly string[], `known Docker bugs are ${quirkNames.join(', ')}`);

/** To the names of the bugs that are mended; undefined for those that the imitated engine has not. */
const behaviour = z.union([
  oneOf(['faithful', 'fixed']).transform((word) => (word === 'fixed' ? quirkNames : [])),
  z.strictObject({ fixed: z.array(quirk).describe('Known bugs to switch off') }).transform(({ fixed }) => fixed),
  z.strictObject({ faithful: z.array(quirk).describe('The only known bugs to reproduce') })
    .transform(({ faithful }) => quirkNames.filter((name) => !faithful.includes(name))),
], { error: 'behaviour is faithful (with all known bugs of Docker), fixed (without), { fixed: [NAME, …] } or ' +
  `{ faithful: [NAME, …] }; names are ${quirkNames.join(', ')}` });

/** In seconds since 1970. */
const date = text.transform((given) => Math.floor((readDate(given, 'Z') ?? NaN) / 1000))
  .refine((seconds) => seconds >= 0 && seconds < 2 ** 32,
    'expected a date from 1970 to 2105, such as 2026-03-01T14:00:00Z');

export const scenarioShape = z.strictObject({
  name: word.describe('Name of the scenario and its runs (default: the file name)'),
  seed: whole(0).default(1).describe('Seed of all random numbers (default: 1)'),
  files: z.record(z.string(), text).optional()
    .describe('Files that commands can read, as a mapping from path to content'),
  images: imagesShape.optional()
    .describe('real (real images), any (stand-ins for unknown names), simulated (any, and none real), '
      + 'catalogue (no real image for the version of a tag), a file, entries by name, or a list'),
  'image-lookup': z.enum(['engine-first', 'store-first']).optional()
    .describe('where real images are looked for first: in your Docker engine, or in the image store (default)'),
  processor: z.enum(['x86-64-v2', 'x86-64-v3', 'native']).optional()
    .describe('Processor that real programs see (default: x86-64-v3 where the machine can show it, else native)'),
  interleaving: z.enum(['coarse', 'fine']).optional()
    .describe('With fine, real Go programs get two cores and cost twice as much (default: coarse; explore tries both)'),
  computing: z.enum(['free', 'measured']).optional()
    .describe('With measured, the CPU time of real and Node.js programs takes virtual time (default: free)'),
  cores: coresShape.optional().describe('Cores of each host, from 1 to 64, with computing: measured (default: 2)'),
  compose: composeShape.optional()
    .describe('A Compose project to deploy before the steps: a file, a folder, a list of files, or settings'),
  outside: outsideShape.optional().describe('Services outside the lab, such as a payment API, by host name'),
  'outside-host': flag.optional()
    .describe('Adds the host internet, for clients. It is in no project or swarm, and no drill hits it'),
  swarm: swarmShape.optional().describe('Forms a swarm of all hosts before the steps: true, or settings'),
  stack: stackShape.optional()
    .describe('A stack to deploy on that swarm before the steps: a file, a folder, a list of files, or settings'),
  share: shareShape.optional().describe('Folders of this machine that every host has: ./shop appears as /shop'),
  'share-ignore': ignoreShape.optional()
    .describe('Files to leave out, as in .dockerignore, from each shared folder and from the project\'s'),
  'share-owner': ownerShape.optional()
    .describe('UID or UID:GID that owns shared folders and a Compose project\'s files (default: 0)'),
  shared: sharedShape.optional().describe('Digests of the shared folders; written by netreel into recorded runs'),
  programs: programsShape.optional()
    .describe('Programs of this machine that every host runs, by their names on PATH, and the paths of their data'),
  'programs-taken': digestShape.optional().describe('Digest of those programs; written by netreel into recorded runs'),
  assertions: flag.optional().describe('Whether programs get a file for assertions (default: if the scenario has '
    + 'share, compose or images, or names an ANTITHESIS_ variable)'),
  hosts: hostsShape,
  underlay: underlayShape,
  clone: cloneShape.optional().describe('What netreel clone notes about the real hosts'),
  daemon: daemonShape.optional().describe('Settings of every host\'s Docker daemon, named as in daemon.json'),
  engine: engineShape.optional()
    .describe('Release of Docker Engine on the hosts, such as 29.7.2; 28 or 29.7 means the newest of that series '
      + '(default: NETREEL_ENGINE, else 29)'),
  api: text.refine((given) => /^1\.[4-9]\d$/.test(given), 'expected a Docker API version, such as 1.47').optional()
    .describe('Docker API version that the engines offer (default: their highest). Alone, it picks the engine too'),
  began: date.or(z.strictObject({
    earliest: date.describe('The date, unless the Compose project\'s images or a shared certificate are newer'),
  })).optional()
    .describe('Date and time at 0s, in UTC unless a zone is given, or { earliest: DATE } (default: 2024-01-01)'),
  behaviour: behaviour.optional()
    .describe('Known Docker bugs to simulate: faithful (all), fixed (none) or by name (default: the engine\'s own)'),
  gossip: gossipShape.optional().describe('Settings of the gossip protocol'),
  'shared-storage': sharedStorageShape.optional()
    .describe('Volumes, by their names in Docker, and absolute folders that all hosts have in common'),
  disk: diskShape.optional().describe('Settings of the hosts\' disks'),
  ...settingKeys,
  'service-times': serviceTimesShape.optional()
    .describe('By service or container: how long its server takes for each request, or settings'),
  'start-times': z.record(z.string(), duration).optional()
    .describe('By service or container: how long its program computes at each start'),
  'start-times-from': duration.optional()
    .describe('The moment from which start-times apply (default: 0s). The first workload waits for it'),
  'flow-cache': flag.optional()
    .describe('With false, every packet takes the kernel\'s slow path. The history is the same'),
  'host-names': flag.optional().describe("Whether the router's DNS knows the hosts by name (default: all but those "
    + 'named like a container or a service). It knows none in a clone'),
  'think-time': duration.default(100_000_000).describe('Pause between steps (default: 100ms)'),
  'step-limit': duration.default(600_000_000_000).describe('A command that takes longer fails (default: 10m)'),
  steps: steps.default([]).describe('Commands, faults and checks, run in order'),
  meanwhile: steps.optional().describe('Steps that start at their own time (at), independently of the others'),
  explore: exploreShape.optional().describe('Faults and operations that netreel explore may add'),
  drill: drillShape.optional().describe('Settings of netreel drill'),
  always: z.array(z.unknown()).default([]),
  eventually: finalCheck.transform((name) => [name]).or(z.array(finalCheck).min(1)).default([])
    .describe('Checks that must pass at the end of the run'),
  availability: availabilityShape.transform((one) => [one]).or(z.array(availabilityShape)).default([])
    .describe('Required success rate and latency of workloads'),
  measure: measuresShape.optional().describe('Figures that the run reports, by name'),
  never: z.array(z.unknown()).default([]),
  sometimes: z.array(z.unknown()).default([]),
});

export type ScenarioShape = z.output<typeof scenarioShape>;

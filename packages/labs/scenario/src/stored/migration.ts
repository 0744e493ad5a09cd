// Keeps the meaning of scenario files that earlier releases wrote. A file that a person wrote stays as it is.

import { MICROSECOND, MILLISECOND, OLDEST_ENGINE, engineNamed, formerRelease, isAtLeast } from '@netreel/sim';
import { readDuration } from '@netreel/text';
import { withNetworkMtus } from './clone-mtus.js';
import { namesEngine, withEngineOfApi, withEngines } from '../lab/engine-shape.js';

type Keys = Readonly<Record<string, unknown>>;

/** What releases up to 0.10.0 put into the opening comment of a file that they derived from the user's scenario. */
const HEADINGS: readonly RegExp[] = [
  /\b(Found|Written) by netreel explore /,
  /\bA (cell|test) of netreel drill /,
  /, with requests for netreel drill\./,
  / with the (fixes|remedies) of \S+\.ya?ml\./,
  /, whose fixes are applied while it runs\./,
];
/** The opening comments of regression tests and of exports. */
const RECORDED_HEADINGS: readonly RegExp[] = [/\bA regression test for the incident of /, /\bExported from the /];
/** The same and those of `init`'s scenarios. */
const OTHER_HEADINGS: readonly RegExp[] = [/\bruns the (project|harness) without faults/, ...RECORDED_HEADINGS];
/** As releases up to 0.11.0 wrote a lab's engine. Later ones write a full release. */
const SERIES = /^(20\.10|2[6-9])$/;
const PLAIN_SWARM_INIT = /^docker swarm init(?=\s|$)(?!.*--(advertise-addr|force-new-cluster))[^\n;&|]*$/;

/**
 * The keys of a file with the text `text`, as today's release would have written them. Releases up to 0.10.0 ran
 * engine 20.10 where a file named none, and hosts had no names before 0.8.0. Exports name their engine since 0.7.0.
 */
export function migrated(written: Keys, text: string): Keys {
  const lacksMtus = written['clone'] !== undefined && SERIES.test(String(written['engine']));
  const excused = withExcusedFaults(lacksMtus ? withNetworkMtus(written) : written, text);
  const keys = hadCatalogue(excused, text) ? withCatalogue(excused) : excused;
  const isCloned = isFormerClone(keys);
  const isExported = isExport(keys);
  if (!isCloned && !isExported && !isDerived(keys, text)) return keys;
  const { hosts, steps } = keys;
  return {
    ...keys,
    ...(!namesEngine(keys) && { engine: OLDEST_ENGINE }),
    ...((isCloned || (isExported && !namesEngine(keys))) && { 'host-names': keys['host-names'] ?? false }),
    ...(Array.isArray(steps) && { steps: steps.map((step) => withAdvertisedAddress(step, keysOf(hosts))) }),
  };
}

/** Whether a release up to 0.11.0 wrote the file. A clone with its key needs no word for its images. */
const hadCatalogue = (keys: Keys, text: string): boolean =>
  (!namesEngine(keys) || SERIES.test(String(keys['engine'])))
  && keys['clone'] === undefined
  && (isFormerClone(keys) || isDerived(keys, text) || OTHER_HEADINGS.some((each) => each.test(headingOf(text))));

/** Releases up to 0.11.0 ran the catalogue's image for every tag, unless the lab asked for the real one. */
export function withCatalogue(keys: Keys): Keys {
  const images = [keys['images'] ?? []].flat();
  if (images.includes('real') || images.includes('catalogue')) return keys;
  return { ...keys, images: keys['images'] === undefined ? 'catalogue' : ['catalogue', ...images] };
}

/** Releases up to 0.11.0 asked no fault for its own hits, and so marked none of those that they wrote. */
function withExcusedFaults(keys: Keys, text: string): Keys {
  if (namesEngine(keys) && !SERIES.test(String(keys['engine']))) return keys;
  const changed = (list: string, change: (step: Keys) => Keys): Keys =>
    Array.isArray(keys[list])
      ? { [list]: keys[list].map((step) => (step === keysOf(step) ? change(step) : step)) }
      : {};
  if (isDerived(keys, text))
    return { ...keys, ...changed('meanwhile', (step) => ('seed' in step ? step : { ...step, drawn: true })) };
  if (isExport(keys) || RECORDED_HEADINGS.some((each) => each.test(headingOf(text))))
    return { ...keys, ...changed('steps', withOptionalFaults), ...changed('meanwhile', withOptionalFaults) };
  if (keys['clone'] === undefined && !isFormerClone(keys)) return keys;
  return { ...keys, ...changed('steps', (step) => (isRecordedFault(step) ? withOptionalFaults(step) : step)) };
}

/** An outage of a host or a crash of a container, as a clone or a replay has it. */
function isRecordedFault({ fault }: Keys): boolean {
  const { id, kill, for: length } = keysOf(fault);
  return String(id).endsWith('-down') || (kill !== undefined && length === '1ms');
}

/** The written step, whose faults may meet nothing. */
export function withOptionalFaults(step: Keys): Keys {
  const { fault, together } = step;
  if (Array.isArray(together)) return { ...step, together: together.map((each) => withOptionalFaults(keysOf(each))) };
  return fault === keysOf(fault)
    ? { ...step, fault: { ...keysOf(fault), optional: keysOf(fault)['optional'] ?? true } }
    : step;
}

/** The keys of a stored run up to 0.11.0, which simulated one release for each major version. */
export const withFormerReleases = (keys: Keys): Keys => withEngines(withEngineOfApi(keys), formerReleaseNamed);

function formerReleaseNamed(name: string): string | undefined {
  const release = engineNamed(name);
  return release && formerRelease(release);
}

/**
 * The releases that the versions meant in a file that Netreel 0.11.0 or earlier wrote, with a notice for each that
 * means another one today. A release that came later stays, since a person has put it there.
 */
export function pinnedEngines(keys: Keys, text: string): { keys: Keys; notices: string[] } {
  const isWritten =
    keys['clone'] !== undefined
    || isExport(keys)
    || isDerived(keys, text)
    || OTHER_HEADINGS.some((each) => each.test(headingOf(text)));
  if (!isWritten || !SERIES.test(String(keys['engine']))) return { keys, notices: [] };
  const notices = new Set<string>();
  const pinned = withEngines(keys, (name) => {
    const [release, former] = [engineNamed(name), formerReleaseNamed(name)];
    if (release === former || (!SERIES.test(name) && isAtLeast(release!, '29.8'))) return release;
    notices.add(`engine ${name} means ${former} in a file that an earlier Netreel wrote; write each release in full`);
    return former;
  });
  return { keys: pinned, notices: [...notices] };
}

/** A clone or a replay before 0.6.0. It lacks the key `clone`, and is known by the keys that all of them have. */
function isFormerClone(keys: Keys): boolean {
  const hosts = Object.values(keysOf(keys['hosts']));
  return (
    keys['clone'] === undefined
    && keys['images'] !== undefined
    && keys['coordinator'] === false
    && thinkTimeNsOf(keys) === 10 * MILLISECOND
    && hosts.length > 0
    && hosts.every((host) => keysOf(host)['address'] !== undefined)
  );
}

/** An export has timed steps, and next to no pause between them. */
export function isExport(keys: Keys): boolean {
  const { steps } = keys;
  const thinkTimeNs = thinkTimeNsOf(keys);
  return (
    (thinkTimeNs === 1 || thinkTimeNs === MICROSECOND)
    && Array.isArray(steps)
    && steps.some((step) => keysOf(step)['at'] !== undefined)
  );
}

/** A file of a search, of a drill, or of `init` for a scenario. */
function isDerived({ drill }: Keys, text: string): boolean {
  const heading = headingOf(text);
  return keysOf(drill)['cell'] !== undefined || HEADINGS.some((each) => each.test(heading));
}

/** The opening comment, on one line. */
const headingOf = (text: string): string => /^(?:\s*#.*)*/.exec(text)![0].replace(/\s*#\s*/g, ' ');

/**
 * Before 0.6.0, `docker swarm init` advertised eth0 on a host with several interfaces. Only a step that expects
 * success changes, so a file that tests Docker's refusal gets it.
 */
function withAdvertisedAddress(step: unknown, hosts: Keys): unknown {
  const keys = keysOf(step);
  const host = Object.keys(keys).find((key) => Object.keys(keysOf(keysOf(hosts[key])['interfaces'])).length > 0);
  const command = host === undefined ? undefined : keys[host];
  const { exit = 0 } = keysOf(keys['expect']);
  if (typeof command !== 'string' || exit !== 0 || !PLAIN_SWARM_INIT.test(command)) return step;
  return { ...keys, [host!]: command.replace('init', 'init --advertise-addr eth0') };
}

const thinkTimeNsOf = (keys: Keys): unknown => readDuration(String(keys['think-time']));

/** The file's shape is checked later, so any value may stand where a mapping belongs. */
const keysOf = (value: unknown): Keys => (typeof value === 'object' && value !== null ? (value as Keys) : {});

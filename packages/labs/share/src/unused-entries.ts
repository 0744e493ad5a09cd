// Finds the entries of `images`, `--images`, `start-times` and `service-times` that name nothing in a scenario,
// and the real images that it names without such an entry.

import { isRealByVersion } from '@netreel/engine';
import { keptBundle, keptBytes, listingOf } from '@netreel/protocol';
import { hasRealImages } from '@netreel/sim';
import { didYouMean } from '@netreel/text';
import type { Scenario } from '@netreel/world';
import { filesOf } from './secrets.js';

/** Shared files from which a step can start containers. */
const DEFINITION = /(?:\.(?:ya?ml|sh|env)|(?:Docker|Container|Make)file[^/]*)$/i;
const DEFINITION_BYTES_MAX = 1_000_000;
const IMAGE_COMMAND = /\bdocker\b[^\n;&|]*? (?:run|create|pull|update|tag)\b((?:\\\n|"[^"\n]*"|'[^'\n]*'|[^\n;&|])*)/g;
/** Options whose values are often named as an image is. */
const NAMING_OPTION = /\s(?:--(?:name|hostname|net|network|network-alias|link|user)|-[hu])[ =]\S+/g;
/** The name of a container, or a key of a Compose file, which may be that of a service. */
const NAME = /(?:--name[ =]|container_name: *|\bdocker rename \S+ )["']?([^\s"']+)|([\w.-]+)["']?: *(?:$|[{&*#])/gm;
const IMAGE_KEY = /(?:\bimage["']?:\s*["']?|^\s*FROM\s+(?:--\S+\s+)*|--from=)([^\s"',]+)/gim;

/** One notice for each such entry; none if the scenario has shared folders that were not read. */
export const unusedEntries = (scenario: Scenario): string[] => [
  ...unusedImages(scenario),
  ...unusedTimes(scenario, 'start-times', scenario.lab.startTimes),
  ...unusedTimes(scenario, 'service-times', scenario.lab.serviceTimes),
];

/** For a drill, whose report names the unused start times itself. */
export function unusedImages(scenario: Scenario): string[] {
  const { lab, compose, describedImages = [] } = scenario;
  const entries = [...Object.keys(lab.images?.chosen ?? {}), ...describedImages];
  const text = entries.length > 0 ? textOf(scenario) : undefined;
  if (text === undefined) return [];
  const written = imageWordsIn(text);
  // A shell or Compose can put any word in the place of a variable.
  const isOpen = written.some((word) => word.startsWith('$'));
  const images = new Set([...written, ...(isOpen ? (text.match(/[\w./:-]+/g) ?? []) : [])].flatMap(spellingsOfImage));
  return entries
    .filter((name) => !images.has(name) && !images.has(name.replace(/:[^:/]+$/, ':$')))
    .map((name) => {
      const service = compose?.services.find((each) => each.name === name);
      const hint = service ? `; the service ${name} has the image ${service.image}` : didYouMean(name, [...images]);
      return `images has no effect for ${name}: the scenario uses no image of this name${hint}`;
    });
}

/** Whether its runs may look for a real image: it asks for some, or names a version that only a real one has. */
export function mayPullRealImages(scenario: Scenario): boolean {
  const { images } = scenario.lab;
  const text = hasRealImages(images) ? undefined : textOf(scenario);
  if (text === undefined) return true;
  const written = imageWordsIn(text);
  const words = written.some((word) => word.includes('$'))
    ? [...written, ...(text.match(/[\w./:-]+/g) ?? [])]
    : written;
  return words.some((word) => isRealByVersion(word.replace(/:\$.*/, ':0'), images));
}

function unusedTimes(scenario: Scenario, setting: string, times: object = {}): string[] {
  const { compose } = scenario;
  const entries = Object.keys(times);
  const text = entries.length > 0 ? textOf(scenario) : undefined;
  if (text === undefined) return [];
  const deployed = (compose?.services ?? []).flatMap(({ name, containers }) => [
    name,
    `${compose!.project}_${name}`,
    ...containers.map((each) => each.name),
  ]);
  const given = [...text.matchAll(NAME)].map(([, option, key]) => option ?? key!);
  const names = new Set([...deployed, ...given]);
  const isOpen = given.some((name) => name.includes('$'));
  // A replica is SERVICE.1 or PROJECT-SERVICE-1, and a stack's service is STACK_SERVICE.
  const isNamed = (name: string): boolean =>
    [name, name.replace(/\.\d+$/, '')].some((each) => names.has(each))
    || [...names].some((each) =>
      new RegExp(`(?:_${RegExp.escape(each)}(?:[._]\\d+)?|-${RegExp.escape(each)}-\\d+)$`).test(name),
    );
  return entries
    .filter((name) => !isOpen && !isNamed(name))
    .map((name) => `${setting} has no effect for ${name}: nothing has this name${didYouMean(name, [...names])}`);
}

function textOf(scenario: Scenario): string | undefined {
  const { lab, files = {} } = scenario;
  const { sharedFolders = [] } = lab;
  if (sharedFolders.some(({ digest }) => keptBundle(digest) === undefined)) return undefined;
  const shared = sharedFolders
    .flatMap(({ path, digest }) => [...filesOf(listingOf(keptBundle(digest)!), path)])
    .filter(([name, content]) => DEFINITION.test(name) && keptBytes(content).length <= DEFINITION_BYTES_MAX)
    .map(([, content]) => Buffer.from(keptBytes(content)).toString())
    // The scenario's own file names every entry.
    .filter((text) => !/^["']?(?:hosts|start-times|images)["']?:/m.test(text));
  return [...commandsOf(scenario), ...Object.values(files), ...shared].join('\n');
}

/** The words that may name an image. */
const imageWordsIn = (text: string): string[] => [
  ...[...text.replaceAll('\\"', '"').matchAll(IMAGE_KEY)].map(([, image]) => image!),
  ...[...text.matchAll(IMAGE_COMMAND)].flatMap(([, rest]) => rest!.replace(NAMING_OPTION, '').split(/[\s"'=()]+/)),
];

/** As the key `images` has it, with and without its tag. The tag `$` stands for that of a variable. */
function spellingsOfImage(word: string): string[] {
  const [, name = '', tag = 'latest'] = /^(.*?)(?::(\$.*|[^:/]*))?$/s.exec(word.split('@')[0]!)!;
  const repository = name.replace(/^(?:index\.)?docker\.io\//, '').replace(/^library\//, '');
  return [repository, `${repository}:${tag.includes('$') ? '$' : tag}`];
}

function commandsOf({ steps, meanwhile = [] }: Scenario): string[] {
  return [...steps, ...meanwhile].flatMap((step) => (step.kind === 'command' ? step.command : []));
}

// Decides for each service of a project whether its image can be real, and says what to do where it cannot.

import { STAND_INS, catalogueImage, familiarName, fullReference, parseReference, referenceFlaw } from '@netreel/engine';
import { UserError } from '@netreel/errors';
import { loadStoreCode } from '@netreel/images';
import { netreelLine, realImagesObstacle } from '@netreel/lab';
import type { Survey, SurveyedService } from '@netreel/scenario';
import type { CommandContext } from '../command/context.js';

/** What runs in a service's containers. */
export interface Fidelity {
  readonly isReal: boolean;
  /** Such as `real` or `stand-in`. */
  readonly kind: string;
  readonly detail: string;
}

/** The images of a new scenario. */
export interface ImagePlan {
  /** The value of the key `images`. */
  readonly key: unknown;
  readonly fidelity: ReadonlyMap<string, Fidelity>;
  /** Why no image can be real on this machine. */
  readonly obstacle: string | undefined;
  /** Why an image is not in the store, by name. */
  readonly missing: ReadonlyMap<string, string>;
}

const RUNTIMES: Readonly<Record<string, string>> = { node: 'Node.js', python: 'Python' };
/** The images of these servers have no entry among the stand-ins, but their imitations speak no SQL. */
const WITHOUT_PROTOCOL = ['mysql', 'mariadb'];
const TOOLS = ['apk', 'apt', 'apt-get', 'bundle', 'cargo', 'composer', 'curl', 'dnf', 'dotnet', 'gem', 'git', 'go',
  'gradle', 'gradlew', 'mix', 'mvn', 'mvnw', 'npm', 'pip', 'pip3', 'pnpm', 'poetry', 'uv', 'wget', 'yarn', 'yum'];
/** A step that downloads or compiles. */
const NEEDS_TOOLS = new RegExp(`^[ \\t]*RUN\\s(?:<<|.*\\b(?:${TOOLS.join('|')})\\s)`, 'im');

/** Fetches the images that the store lacks. `wantsReal`: false if the user has chosen simulated images. */
export async function planImages(context: CommandContext, { services }: Survey, wantsReal: boolean):
  Promise<ImagePlan> {
  const obstacle = wantsReal ? realImagesObstacle() : undefined;
  const finder = new ImageFinder(context, wantsReal && obstacle === undefined);
  const fidelity = new Map<string, Fidelity>();
  const choices: Record<string, string> = {};
  for (const service of services) {
    const { real, lacking } = await sourceOf(service, finder);
    for (const name of lacking) choices[familiarName(name).split('@')[0]!] = 'simulated';
    fidelity.set(service.name, real === undefined ? simulatedFidelity(lacking.at(-1) ?? 'scratch')
      : { isReal: true, kind: 'real', detail: real });
  }
  const realCount = [...fidelity.values()].filter(({ isReal }) => isReal).length;
  const key = realCount === 0 ? 'any' : realCount === services.length ? 'real' : ['real', 'any', choices];
  return { key, fidelity, obstacle, missing: finder.missing };
}

/** How a service gets a real image, or else the images that it lacks for one. */
async function sourceOf(service: SurveyedService, finder: ImageFinder): Promise<{ real?: string; lacking: string[] }> {
  const { image, dockerfile = '', settings } = service;
  const asksEngine = (await loadStoreCode()).engineAddress() !== '';
  if (await finder.has(image, settings.image !== undefined || asksEngine)) return { real: image, lacking: [] };
  if (settings.build === undefined) return { lacking: [image] };
  // A base is not worth its download if the lab's builder would fail on it.
  const fetches = !NEEDS_TOOLS.test(dockerfile.replace(/\\\r?\n/g, ' '));
  const bases = basesOf(service);
  const lacking: string[] = [];
  for (const base of bases) if (!await finder.has(base, fetches)) lacking.push(base);
  if (lacking.length > 0 || !finder.isEnabled) return { lacking };
  return { real: `built in the lab from ${bases.at(-1) ?? 'scratch'}`, lacking };
}

function simulatedFidelity(image: string): Fidelity {
  const { repository } = parseReference(image);
  if (Object.hasOwn(RUNTIMES, repository)) {
    return { isReal: false, kind: 'your code', detail: `on Netreel's ${RUNTIMES[repository]}, not in ${image}` };
  }
  const isStandIn = catalogueImage(image, true) === undefined || WITHOUT_PROTOCOL.includes(repository)
    || STAND_INS.some(({ names, programs }) => names.includes(repository) && programs === undefined);
  return isStandIn ? { isReal: false, kind: 'stand-in', detail: `for ${image}: it only answers on its ports` }
    : { isReal: false, kind: 'imitation', detail: `of ${image}` };
}

/** The images that a Dockerfile starts from, up to the wanted stage. */
function basesOf({ dockerfile = '', settings: { build } }: SurveyedService): readonly string[] {
  const values = new Map<string, string>();
  const stages = new Set(['scratch']);
  const bases: string[] = [];
  for (const [, keyword, rest] of dockerfile.matchAll(/^[ \t]*(ARG|FROM)[ \t]+(.*\S)/gim)) {
    const [first = '', , stage = ''] = rest!.split(/\s+/).filter((word) => !word.startsWith('--'));
    if (keyword!.toUpperCase() === 'ARG') {
      const [name = '', value = ''] = first.split(/=(.*)/);
      if (!values.has(name)) values.set(name, build?.args?.[name] ?? value.replace(/^(["'])(.*)\1$/, '$2'));
      continue;
    }
    const base = first.replace(/\$(?:\{(\w+)(?::?-([^}]*))?\}|(\w+))/g,
      (_, braced?: string, fallback = '', plain?: string) => values.get(braced ?? plain!) || fallback);
    if (!stages.has(base.toLowerCase()) && referenceFlaw(base) === undefined) bases.push(base);
    stages.add(stage.toLowerCase());
    if (stage === build?.target) break;
  }
  return bases;
}

class ImageFinder {
  readonly missing = new Map<string, string>();

  constructor(private readonly context: CommandContext, readonly isEnabled: boolean) {}

  /** Whether the store has the image, or with `fetches`, can get it. */
  async has(name: string, fetches: boolean): Promise<boolean> {
    const { openStoreOf, progressPrinter, pullImage } = await loadStoreCode();
    const store = openStoreOf(this.context.paths.home);
    if (!this.isEnabled || referenceFlaw(name) !== undefined || this.missing.has(name)) return false;
    if (store.idOf(fullReference(name)) !== undefined) return true;
    if (!fetches) return false;
    try {
      const progress = process.stderr.isTTY ? progressPrinter(this.context.raw.err) : undefined;
      const { address: source } = await pullImage(store, name, progress);
      this.context.err(`Fetched ${name} from ${source}\n`);
      return true;
    } catch (error) {
      if (!(error instanceof UserError)) throw error;
      this.missing.set(name, error.message);
      return false;
    }
  }
}

/** The shell line that brings the images of these services from the user's engine into the store. */
export function loadLine(services: readonly SurveyedService[]): string {
  const fetching = ['build', 'pull'].flatMap((verb) => {
    const own = services.filter(({ settings }) => (settings.build === undefined ? 'pull' : 'build') === verb);
    return own.length === 0 ? [] : [`docker compose ${verb} ${own.map(({ name }) => name).join(' ')}`];
  });
  const images = [...new Set(services.map(({ image }) => image))].join(' ');
  return [...fetching, `docker save ${images} | ${netreelLine('image', 'load', '-')}`].join(' && ');
}

// The containers that a failed command or workload was about, and that were no longer running.

import { type ContainerRow, engineEvents } from '@netreel/engine';
import { type LabSpec, type SimTime, formatTime, isRecordIn } from '@netreel/sim';
import type { Placed } from '../lab-fold.js';
import { linesOf } from './stack-traces.js';

const OUTPUT_LENGTH_MAX = 16_384;
const NAMED_MAX = 3;
const SERVICE_LABELS = ['com.docker.compose.service', 'com.docker.swarm.service.name'];
/** HOST:PORT, or a URL whose scheme implies the port. */
const ADDRESS = /\b(https?):\/\/([\w.-]+)(?![\w.:-])|([\w.-]*):(\d+)\b/g;

interface Container {
  readonly id: string;
  readonly host: string;
  readonly spec: ContainerRow['spec'];
  readonly createdAt: SimTime;
  name: string;
  output: string;
  death?: { readonly at: SimTime; readonly exitCode: number } | undefined;
}

interface FailedCommand {
  /** The command and its error, which may name containers. */
  readonly text: string;
  readonly startedAt: SimTime;
  readonly exit: number;
}

export class DeadContainers {
  private readonly containers = new Map<string, Container>();

  /** `mask` hides secrets before a log line is shortened, since a part of one would not be recognised later. */
  constructor(
    private readonly lab: LabSpec,
    private readonly mask: (text: string) => string,
  ) {}

  see({ node, record: { at, body } }: Placed): void {
    if (!isRecordIn(engineEvents, body)) return;
    if (body.type === 'ContainerCreated') {
      const { id, name } = body;
      const spec = body.spec as unknown as ContainerRow['spec'];
      this.containers.set(id, { id, name, spec, host: this.lab.nodes[node]!.name, createdAt: at, output: '' });
    }
    const container = this.containers.get(body.type === 'OutputWritten' ? body.container : 'id' in body ? body.id : '');
    if (container === undefined) return;
    if (body.type === 'OutputWritten' && body.exec === '') {
      container.output += body.text;
      if (container.output.length > 2 * OUTPUT_LENGTH_MAX)
        container.output = container.output.slice(-OUTPUT_LENGTH_MAX);
    } else if (body.type === 'ContainerRenamed') container.name = body.name;
    else if (body.type === 'ContainerStarted') container.death = undefined;
    else if (body.type === 'ContainerDied') container.death = { at, exitCode: body.exitCode };
    else if (body.type === 'ContainerRemoved' && !container.spec.host.autoRemove) this.containers.delete(body.id);
  }

  /** A sentence for each dead container that the command names, unless a running one goes by the same word. */
  namedIn({ text, startedAt, exit }: FailedCommand): string[] {
    const all = [...this.containers.values()];
    const running = new Set(all.filter(({ death }) => !death).flatMap(wordsFor));
    const named = [...(text.match(/\w[\w.-]*\w|\w/g) ?? []), ...this.publishedPortsIn(text, running)];
    const words = new Set(named.filter((word) => !running.has(word)));
    const sentences: string[] = [];
    for (const container of all.reverse()) {
      const own = wordsFor(container);
      // A command that runs a container in the foreground shows its output, and ends with its status.
      const isShown =
        container.createdAt >= startedAt && container.death?.exitCode === exit && !words.has(container.id);
      if (isShown || !own.some((word) => words.has(word))) continue;
      for (const word of own) words.delete(word);
      sentences.push(this.describe(container));
    }
    return sentences.slice(0, NAMED_MAX);
  }

  /** HOST:PORT for a host of the lab, and :PORT for any other address but the name of a running container. */
  private publishedPortsIn(text: string, running: ReadonlySet<string>): string[] {
    return [...text.matchAll(ADDRESS)].flatMap(([, scheme, urlHost, host = urlHost!, port]) => {
      const number = port ?? (scheme === 'http' ? '80' : '443');
      if (this.lab.nodes.some(({ name }) => name === host)) return `${host}:${number}`;
      return running.has(host) ? [] : `:${number}`;
    });
  }

  private describe({ name, host, death, output }: Container): string {
    const line = linesOf(this.mask(output)).at(-1);
    const log = line === undefined ? 'its log is empty' : `its last log line is "${line}"`;
    return `container ${name} on ${host} exited with status ${death!.exitCode} at ${formatTime(death!.at)}, and ${log}`;
  }
}

const wordsFor = ({ id, name, host, spec }: Container): string[] => [
  id,
  name,
  ...SERVICE_LABELS.flatMap((label) => spec.labels[label] ?? []),
  ...Object.values(spec.host.portBindings)
    .flat()
    .flatMap(({ hostPort }) => [`:${hostPort}`, `${host}:${hostPort}`]),
];

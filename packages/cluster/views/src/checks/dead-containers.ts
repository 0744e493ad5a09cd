// The containers that a failed command was about, and that were no longer running.

import { type ContainerRow, engineEvents } from '@netreel/engine';
import { type LabSpec, type SimTime, formatTime, isRecordIn } from '@netreel/sim';
import type { Placed } from '../lab-fold.js';
import { linesOf } from './stack-traces.js';

const OUTPUT_LENGTH_MAX = 16_384;
const NAMED_MAX = 3;
const SERVICE_LABELS = ['com.docker.compose.service', 'com.docker.swarm.service.name'];

interface Container {
  readonly id: string;
  readonly host: string;
  readonly spec: ContainerRow['spec'];
  readonly createdAt: SimTime;
  name: string;
  output: string;
  death?: { readonly at: SimTime; readonly exitCode: number } | undefined;
}

export class DeadContainers {
  private readonly containers = new Map<string, Container>();

  constructor(private readonly lab: LabSpec) {}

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
      container.output = (container.output + body.text).slice(-OUTPUT_LENGTH_MAX);
    } else if (body.type === 'ContainerRenamed') container.name = body.name;
    else if (body.type === 'ContainerStarted') container.death = undefined;
    else if (body.type === 'ContainerDied') container.death = { at, exitCode: body.exitCode };
    else if (body.type === 'ContainerRemoved' && !container.spec.host.autoRemove) this.containers.delete(body.id);
  }

  /**
   * A sentence for each dead container that `text` names, unless a running one goes by the same word. One that was
   * created since `startedAt` is left out, as the command that runs it shows its output.
   */
  namedIn(text: string, startedAt: SimTime): string[] {
    const words = new Set([...(text.match(/\w[\w.-]*\w|\w/g) ?? []), ...(text.match(/:\d+\b/g) ?? [])]);
    const all = [...this.containers.values()];
    for (const word of all.filter(({ death }) => !death).flatMap(wordsFor)) words.delete(word);
    const sentences: string[] = [];
    for (const container of all.reverse()) {
      const own = wordsFor(container);
      if (container.createdAt >= startedAt || !own.some((word) => words.has(word))) continue;
      for (const word of own) words.delete(word);
      sentences.push(describe(container));
    }
    return sentences.slice(0, NAMED_MAX);
  }
}

const wordsFor = ({ id, name, spec }: Container): string[] => [
  id,
  name,
  ...SERVICE_LABELS.flatMap((label) => spec.labels[label] ?? []),
  ...Object.values(spec.host.portBindings)
    .flat()
    .map(({ hostPort }) => `:${hostPort}`),
];

function describe({ name, host, death, output }: Container): string {
  const line = linesOf(output).at(-1);
  const log = line === undefined ? 'its log is empty' : `its last log line is "${line}"`;
  return `container ${name} on ${host} exited with status ${death!.exitCode} at ${formatTime(death!.at)}, and ${log}`;
}

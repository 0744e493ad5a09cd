// netreel attach: a real program in a network of the lab that is up, in the place of a container. `docker ps`, `logs`
// and `stop` are about it as about any other.

import { DockerClient, type SentCall } from '@netreel/docker-socket';
import { addressOf, mustFindLocalLab, orderControl } from '@netreel/lab';
import { enter } from '@netreel/outside';
import { EXIT, UserError } from '@netreel/errors';
import type { CommandContext } from '../context.js';
import { askEngine } from './engine-call.js';

export interface AttachOptions {
  readonly host?: string;
  readonly name?: string;
  readonly publish?: readonly string[];
  readonly alias?: readonly string[];
  readonly rm?: boolean;
  readonly tty?: boolean;
  readonly rootless?: boolean;
}

/** Its container runs a program that repeats what the real one writes. */
const IMAGE = 'netreel/attached';

export async function attachCommand(
  context: CommandContext,
  network: string,
  words: readonly string[],
  options: AttachOptions,
): Promise<void> {
  if (words.length === 0) {
    throw new UserError(EXIT.wrong, 'give the command after --: netreel attach web -- curl http://db');
  }
  const state = await mustFindLocalLab(context, 'attach');
  const host = options.host ?? Object.keys(state.hosts)[0]!;
  const socket = addressOf(state, host).replace(/^unix:\/\//, '');
  const container = await StandIn.start(new DockerClient(socket), network, words, options);
  try {
    const rootless = options.rootless === true || process.getuid?.() !== 0;
    const pid = await orderControl(state.control, { do: 'attach', host, container: container.id, rootless });
    const status = await runIn(pid, words, rootless, options.tty === true, container);
    await container.end(status);
    context.exit(status);
  } finally {
    await container.leave(options.rm === true);
  }
}

/** Runs the program in the namespaces that a process keeps; its exit status. */
async function runIn(
  initPid: number,
  words: readonly string[],
  rootless: boolean,
  tty: boolean,
  container: StandIn,
): Promise<number> {
  const program = await enter(words, { initPid, rootless, cwd: process.cwd(), input: tty ? 'terminal' : 'inherit' });
  program.onOutput((stream, bytes, text) => {
    process[stream].write(bytes);
    container.write(stream === 'stdout' ? '1' : '2', text);
  });
  const pass = (signal: NodeJS.Signals | number): void => program.signal(signal);
  container.onSignal = pass;
  container.onPause = (isPaused) => program.freeze(isPaused);
  // Those of a terminal reach the program by themselves.
  process.on('SIGINT', () => undefined);
  for (const signal of ['SIGTERM', 'SIGHUP'] as const) process.on(signal, () => pass(signal));
  return program.ended;
}

/** The container that the real program has the place of. */
class StandIn {
  onSignal: (signal: number) => void = () => undefined;
  onPause: (isPaused: boolean) => void = () => undefined;
  private readonly calls: SentCall[] = [];

  private constructor(
    private readonly client: DockerClient,
    readonly id: string,
    private readonly input: SentCall,
  ) {}

  static async start(
    client: DockerClient,
    network: string,
    words: readonly string[],
    { name, publish = [], alias = [] }: AttachOptions,
  ): Promise<StandIn> {
    await askEngine(client, 'POST', '/images/create', { fromImage: IMAGE, tag: 'latest' });
    const ports = publish.map(readPublished);
    const { Id: id } = (await askEngine(client, 'POST', '/containers/create', name === undefined ? {} : { name }, {
      Image: IMAGE,
      Cmd: words,
      OpenStdin: true,
      StdinOnce: true,
      AttachStdin: true,
      ExposedPorts: Object.fromEntries(ports.map(({ inside }) => [inside, {}])),
      HostConfig: {
        NetworkMode: network,
        PortBindings: Object.fromEntries(ports.map(({ inside, HostIp, HostPort }) => [inside, [{ HostIp, HostPort }]])),
      },
      NetworkingConfig: { EndpointsConfig: { [network]: { Aliases: alias } } },
    })) as { Id: string };
    const input = client.send(
      { method: 'POST', path: `/containers/${id}/attach`, query: { stream: '1', stdin: '1' }, body: null },
      { bare: false, duplex: true, piece: () => undefined },
    );
    await input.begun;
    const container = new StandIn(client, id, input);
    container.watch();
    try {
      await askEngine(client, 'POST', `/containers/${id}/start`);
    } catch (error) {
      await container.leave(true);
      throw error;
    }
    return container;
  }

  write(mark: string, text: string): void {
    this.input.given(Buffer.from(`${mark}${JSON.stringify(text)}\n`));
  }

  /** The container ends as the program did. */
  async end(status: number): Promise<void> {
    this.input.given(Buffer.from(`x${status}\n`));
    // It may have been removed, and the program with it.
    await askEngine(this.client, 'POST', `/containers/${this.id}/wait`).catch(() => undefined);
  }

  async leave(remove: boolean): Promise<void> {
    for (const call of [this.input, ...this.calls]) call.hangUp();
    if (remove) await askEngine(this.client, 'DELETE', `/containers/${this.id}`, { force: '1' }).catch(() => undefined);
  }

  /** `docker stop`, `kill`, `pause` and `unpause` are for the program. */
  private watch(): void {
    const filters = JSON.stringify({ container: [this.id], event: ['kill', 'pause', 'unpause'] });
    let text = '';
    this.calls.push(
      this.client.send(
        { method: 'GET', path: '/events', query: { filters }, body: null },
        {
          bare: true,
          duplex: false,
          piece: (piece) => {
            const lines = (text + piece.text).split('\n');
            text = lines.pop()!;
            for (const line of lines.filter((each) => each.trim() !== ''))
              this.heard(JSON.parse(line) as ContainerEvent);
          },
        },
      ),
    );
  }

  private heard({
    Action: action,
    Actor: {
      Attributes: { signal },
    },
  }: ContainerEvent): void {
    if (action === 'kill') this.onSignal(Number(signal));
    else this.onPause(action === 'pause');
  }
}

interface ContainerEvent {
  readonly Action: string;
  readonly Actor: { readonly Attributes: { readonly signal?: string } };
}

/** `[[ADDRESS:]PORT:]PORT[/udp]`, as behind `docker run -p`. */
function readPublished(text: string): { readonly inside: string; readonly HostIp: string; readonly HostPort: string } {
  const match = /^(?:(?:([\d.]+):)?(\d*):)?(\d+)(\/(?:tcp|udp))?$/.exec(text);
  if (match === null) throw new UserError(EXIT.wrong, `-p ${text}: expected [[ADDRESS:]PORT:]PORT[/udp]`);
  const [, HostIp = '', HostPort = '', port, protocol = '/tcp'] = match;
  return { inside: `${port}${protocol}`, HostIp, HostPort };
}

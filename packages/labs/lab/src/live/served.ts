// Docker sockets of hosts as they stood at a moment of a recorded run. The moment stands still until it is moved.

import { rmSync, readFileSync } from 'node:fs';
import type { Server } from 'node:net';
import { join } from 'node:path';
import { writeWhole } from '@netreel/errors';
import { DockerSocket, type CallListener, type EngineDoor, type OpenedCall } from '@netreel/docker-socket';
import type { Journal } from '@netreel/runtime';
import { type EngineProfile, type SimTime, formatTime, hostProfile } from '@netreel/sim';
import type { PastHost } from '@netreel/views';
import { askControl } from './control.js';
import { serveControl, type ControlHandlers } from './control-server.js';
import { isLive, socketFolder } from '../state-files.js';
import { momentOf } from '../moment.js';
import type { Paths } from '../paths.js';
import { runNamed } from '../record/journals.js';
import { type OpenedRun, openRun, pastHost } from '../past/open.js';
import { mustHaveReached } from '../past/span.js';

/** What others find the sockets by. */
export interface ServedState {
  readonly pid: number;
  readonly run: string;
  /** As people read it: a time, or `the end`. */
  readonly moment: string;
  /** DOCKER_HOST of each host, in their order. */
  readonly hosts: { readonly [name: string]: string };
  readonly control: string;
  readonly folder: string;
}

const stateFile = (paths: Paths): string => join(paths.home, 'past.json');

/** The sockets that are served; what a killed process left behind is taken away. */
export async function findServed(paths: Paths): Promise<ServedState | undefined> {
  let state: ServedState;
  try {
    state = JSON.parse(readFileSync(stateFile(paths), 'utf8')) as ServedState;
  } catch {
    return undefined;
  }
  if (await askControl(state.control, { do: 'state' }) !== undefined) return state;
  removeTraces(paths, state);
  return undefined;
}

function removeTraces(paths: Paths, { folder }: Pick<ServedState, 'folder'>): void {
  rmSync(stateFile(paths), { force: true });
  rmSync(folder, { recursive: true, force: true });
}

export class ServedMoment {
  private opened!: OpenedRun;
  private at: SimTime = 0;
  /** Tables are read when a host is asked for the first time. */
  private readonly hosts = new Map<string, Promise<PastHost>>();
  private readonly sockets = new Map<string, DockerSocket>();
  readonly folder: string;
  private control: Server | undefined;
  private ended: () => void = () => undefined;
  /** Kept when the sockets are gone. */
  readonly end = new Promise<void>((resolve) => { this.ended = resolve; });
  state!: ServedState;
  /** Of the hosts whose tables have been read. */
  private readonly profiles = new Map<string, EngineProfile>();

  private constructor(private readonly paths: Paths, private readonly journal: Journal) {
    this.folder = socketFolder(paths, 'past');
  }

  static async start(paths: Paths, journal: Journal, run: string, moment: string): Promise<ServedMoment> {
    const served = new ServedMoment(paths, journal);
    served.control = await serveControl(join(served.folder, 'control.sock'), () => served.controlHandlers());
    try {
      await served.show(run, moment);
    } catch (error) {
      await served.close();
      throw error;
    }
    return served;
  }

  async close(): Promise<void> {
    for (const socket of this.sockets.values()) await socket.close();
    this.control?.close();
    removeTraces(this.paths, this);
    this.ended();
  }

  /** Another moment behind the same sockets: connected clients have to call again. */
  private async show(run: string, moment: string): Promise<void> {
    const opened = await openRun(this.paths, this.journal, run);
    const at = momentOf(moment, opened.lab);
    if (!isLive(this.paths, run)) await mustHaveReached(this.journal, run, opened.lab, at);
    const names = opened.lab.nodes.filter(({ kind }) => kind === 'host').map(({ name }) => name);
    // The first host is what people ask for first; and what is wrong with the run shows now.
    const first = await pastHost(opened, at, names[0]);
    this.opened = opened;
    this.at = at;
    this.hosts.clear();
    this.profiles.clear();
    this.hosts.set(names[0]!, Promise.resolve(first));
    this.profiles.set(names[0]!, first.profile);
    for (const [name, socket] of this.sockets) {
      socket.hangUp();
      if (names.includes(name)) continue;
      this.sockets.delete(name);
      await socket.close();
    }
    for (const name of names) {
      if (!this.sockets.has(name)) this.sockets.set(name, await DockerSocket.listen({ path: this.pathOf(name) },
        this.doorOf(name), () => this.profileOf(name)));
    }
    this.state = { pid: process.pid, run, moment: first.at === at ? formatTime(at) : 'the end', folder: this.folder,
      hosts: Object.fromEntries(names.map((name) => [name, `unix://${this.pathOf(name)}`])),
      control: join(this.folder, 'control.sock') };
    writeWhole(stateFile(this.paths), `${JSON.stringify(this.state, null, 2)}\n`);
  }

  private pathOf(host: string): string {
    return join(this.folder, `${host}.sock`);
  }

  private hostOf(name: string): Promise<PastHost> {
    let host = this.hosts.get(name);
    if (host === undefined) this.hosts.set(name, host = pastHost(this.opened, this.at, name));
    return host;
  }

  private profileOf(name: string): EngineProfile {
    const { lab } = this.opened;
    return this.profiles.get(name) ?? hostProfile(lab, lab.nodes.findIndex((node) => node.name === name));
  }

  private doorOf(name: string): EngineDoor {
    return { call: (request, listener) => waitingCall(this.hostOf(name).then((host) => {
      this.profiles.set(name, host.profile);
      return host.converse(request, listener);
    }), listener) };
  }

  private controlHandlers(): ControlHandlers {
    return {
      state: () => this.state.run,
      show: async ({ run, at }) => {
        await this.show(await runNamed(this.journal, run), at);
        return this.state;
      },
      down: () => {
        // The answer goes out first: it is the last thing this process says.
        setImmediate(() => { void this.close(); });
        return this.state.run;
      },
    };
  }
}

/** A call whose host is still being read: what its client says meanwhile is kept. */
function waitingCall(opened: Promise<OpenedCall>, listener: CallListener): OpenedCall {
  opened.catch((error: Error) => listener.answered({ status: 500, body: { message: error.message } }));
  const later = (act: (call: OpenedCall) => void): void => { opened.then(act, () => undefined); };
  return { given: (text) => later((call) => call.given(text)), inputEnded: () => later((call) => call.inputEnded()),
    abandon: () => later((call) => call.abandon()) };
}

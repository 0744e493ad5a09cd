// The real clients of one host of a live lab, served by the host's own process: of its Docker API and of its published
// ports.

import { CallDesk, DockerSocket } from '@netreel/docker-socket';
import { imageUploads } from '@netreel/images';
import type { HostNode, NodeMaker } from '@netreel/host';
import { AgentPorts, type ConnectionNews } from '@netreel/outside';
import { CALLS_OF_A_LIFE, type ConductorLink, type NodeClients, type ServiceContext,
  WrongSetting } from '@netreel/runtime';
import { type AnyRecord, type EngineProfile, type HistoryRecord, type LabSpec, hostProfile } from '@netreel/sim';
import { type Listening, listeningOf, publishAddress } from './listening.js';

/** Undefined for a run that is not live. */
export function clientsOf(context: ServiceContext, maker: NodeMaker):
  ((node: string) => NodeClients | undefined) | undefined {
  const { manifest, config, log } = context;
  if (manifest.live === undefined) {
    if (config.listen.length > 0) log.warn('NETREEL_LISTEN has no effect: the run was prepared without --live');
    return undefined;
  }
  const lab = manifest.lab as unknown as LabSpec;
  const indexOf = (node: string): number => lab.nodes.findIndex(({ name }) => name === node);
  const hosts = config.nodes.filter((node) => lab.nodes[indexOf(node)]?.kind === 'host');
  const listening = hosts.map((_, index) => listeningOf(config, index));
  return (node) => (hosts.includes(node)
    ? new DockerClients(indexOf(node), lab, listening[hosts.indexOf(node)]!, context, maker) : undefined);
}

class DockerClients implements NodeClients {
  private readonly sockets: DockerSocket[] = [];
  private desk!: CallDesk;
  private conductor!: ConductorLink;
  private ports: AgentPorts | undefined;
  private firstCall = 0;
  private resumed = false;

  constructor(private readonly index: number, private readonly lab: LabSpec, private readonly listening: Listening,
    private readonly context: ServiceContext, private readonly maker: NodeMaker) {}

  async open(conductor: ConductorLink): Promise<void> {
    const { life, order, relay } = this.conductor = conductor;
    const { config, manifest } = this.context;
    this.firstCall = (life - 1) * CALLS_OF_A_LIFE;
    let calls = this.firstCall;
    this.desk = new CallDesk(() => ++calls, order, (container) => this.host.runs(container));
    if (manifest.live!.pace === '1x' && config.publish !== 'none') {
      this.ports = new AgentPorts(this.lab, publishAddress(config), relay,
        (notice) => process.stdout.write(`${JSON.stringify({ notice })}\n`));
    }
    // A node recovers at its next window, which an idle lab would not grant. Its published ports are closed until then.
    if (life > 1) order({ type: 'ApiAbandoned', call: 0 } as AnyRecord);
    // Clients may call before the node exists.
    const profile = (): EngineProfile =>
      (this.maker.nodes.has(this.index) ? this.host.dockerd.profile() : hostProfile(this.lab, this.index));
    for (const place of this.listening.places) {
      const named = { ...place, advertised: config.advertise };
      const socket = await DockerSocket.listen(named, this.desk, profile).catch(({ message }: Error) => {
        throw new WrongSetting(`the Docker API cannot be served: ${message}`);
      });
      socket.storeImages = imageUploads(this.lab.images);
      this.sockets.push(socket);
    }
  }

  connected(): void {
    this.conductor.relay(this.listening.api);
    this.ports?.restart();
  }

  received(item: object): void {
    this.ports?.hear(item as ConnectionNews);
  }

  lived(answers: readonly HistoryRecord[]): void {
    this.ports?.publish(this.index, this.host.ports.all());
    for (const { body } of answers) this.desk.hear(body);
    if (this.resumed) return;
    this.resumed = true;
    // Who was connected when the process died is gone.
    for (const call of this.host.openCalls()) {
      if (call <= this.firstCall) this.conductor.order({ type: 'ApiAbandoned', call } as AnyRecord);
    }
  }

  waiting(): ReturnType<NodeClients['waiting']> {
    return this.desk.waiting();
  }

  async close(): Promise<void> {
    this.desk.lose();
    this.ports?.end();
    // All at once: a process that was copied has none of them any more, and must not look.
    await Promise.all(this.sockets.map((socket) => socket.close()));
  }

  private get host(): HostNode {
    return this.maker.nodes.get(this.index) as HostNode;
  }
}

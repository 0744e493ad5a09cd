// Which links lie between two nodes.

import { flowHash } from '@netreel/kernel';
import { type LabSpec, type LinkSpec, Mesh, isClusterHost, isMeshLink } from '@netreel/sim';
import type { Frame } from '@netreel/wire';

const NONE: readonly LinkSpec[] = [];
/** 2^32 divided by the golden ratio, for Knuth's multiplicative hash. */
const GOLDEN = 0x9e3779b1;

export class LinkPaths {
  /** By pair of nodes: its first path, and whether others are equally fast. */
  private readonly paths = new Map<number, { readonly first: readonly LinkSpec[]; readonly hasOthers: boolean }>();
  /** The links that no mesh knows. */
  private readonly others: readonly LinkSpec[];
  /** In a lab with switches: without the cut links, and with them. */
  private readonly meshes: readonly Mesh[] = [];

  /** A path avoids the `cut` links where it can. */
  constructor(
    private readonly lab: LabSpec,
    cut: ReadonlySet<LinkSpec> = new Set(),
  ) {
    const { links = [], switches } = lab.underlay;
    this.others = links.filter((link) => !isMeshLink(link));
    if (switches !== undefined) this.meshes = [new Mesh(links.filter((link) => !cut.has(link))), new Mesh(links)];
  }

  /**
   * In a frame's order: the sender's uplinks, the links that join both, and the receiver's downlinks. Of equally fast
   * paths, the frame's flow and the lab's seed choose one; without a frame it is the first.
   */
  between(origin: number, target: number, frame?: Frame): readonly LinkSpec[] {
    const { nodes, underlay, seed } = this.lab;
    if (underlay.links === undefined || origin === target) return NONE;
    const key = origin * nodes.length + target;
    let known = this.paths.get(key);
    if (known === undefined) {
      let hasOthers = false;
      const first = this.pathOf(origin, target, () => {
        hasOthers = true;
        return 0;
      });
      this.paths.set(key, (known = { first, hasOthers }));
    }
    if (frame === undefined || !known.hasOthers) return known.first;
    let hash = flowHash(frame, Math.imul(seed, GOLDEN));
    return this.pathOf(origin, target, (count) => {
      hash = Math.imul(hash ^ (hash >>> 15), GOLDEN);
      return (hash >>> 16) % count;
    });
  }

  /** Whether a node is behind switches. The coordinator and the host of outside services never are. */
  isSwitched(node: number): boolean {
    return this.meshes.length > 0 && isClusterHost(this.lab.nodes[node]!);
  }

  /** The links with two ends that cover a pair of hosts, and give way to a later one. */
  overridden(sender: string, receiver: string): LinkSpec[] {
    return this.covering(sender, receiver)
      .filter(({ from, to }) => from && to)
      .slice(0, -1);
  }

  private covering(sender: string, receiver: string): LinkSpec[] {
    return this.others.filter(
      ({ from, to }) =>
        (from?.hosts.includes(sender) ?? !to!.hosts.includes(sender))
        && (to?.hosts.includes(receiver) ?? !from!.hosts.includes(receiver)),
    );
  }

  private pathOf(origin: number, target: number, choose: (count: number) => number): LinkSpec[] {
    const [sender, receiver] = [this.lab.nodes[origin]!.name, this.lab.nodes[target]!.name];
    const covering = this.covering(sender, receiver);
    const [uncut, whole] = this.meshes;
    const joining = uncut?.path(sender, receiver, choose) ?? whole?.path(sender, receiver, choose);
    return [
      ...covering.filter(({ to }) => !to).sort((one, other) => one.from!.hosts.length - other.from!.hosts.length),
      ...(joining ?? covering.filter(({ from, to }) => from && to).slice(-1)),
      ...covering.filter(({ from }) => !from).sort((one, other) => other.to!.hosts.length - one.to!.hosts.length),
    ];
  }
}

export function describeLink({ from, to }: LinkSpec): string {
  if (from && to) return `the link from ${from.name} to ${to.name}`;
  return from ? `the uplink of ${from.name}` : `the downlink of ${to!.name}`;
}

export function adviceToLinkRouter({ underlay: { switches } }: LabSpec): string {
  const entry = switches ? `between: [router, ${switches.names[0]!}]` : 'from: router, latency: 1us';
  return `send from a host, or give router a link such as { ${entry} }`;
}

// Real processes in the place of containers: each has the interfaces of one, in namespaces of this machine.

import type { OutsideNews } from '@netreel/host';
import { EXIT, UserError } from '@netreel/errors';
import type { AnyRecord } from '@netreel/sim';
import type { Entrance } from './enter.js';
import { type NamespaceEvents, RealNamespace } from './real-namespace.js';

type LeaseNews = Extract<OutsideNews, { readonly lease: number }>;
type Lent = Extract<OutsideNews, { kind: 'lent' }>;

/** What has the interfaces of a container: namespaces of this machine, or another machine. */
export interface Borrower {
  /** A frame for the interface at a place. */
  send(place: number, frame: Uint8Array): void;
  /** From the container's name server, for the port that asked. */
  answer(port: number, answer: Uint8Array): void;
  end(): void;
}

type Make<B extends Borrower> = (lent: Lent, events: NamespaceEvents) => Promise<B>;

interface Lease<B extends Borrower = Borrower> {
  readonly node: number;
  readonly container: string;
  readonly made: Promise<B>;
  /** Told what the container is like; undefined when it does not run. */
  readonly lent: (news: Lent | undefined) => void;
  borrower: Borrower | undefined;
}

interface Namespaces {
  readonly lease: Lease<RealNamespace>;
  readonly rootless: boolean;
  /** Those that somebody asked for by name stay until their container ends. */
  readonly stay: boolean;
}

/** What a program needs to find others by their names. */
const FILES = ['/etc/hosts', '/etc/resolv.conf'];

export class RealProcesses {
  private readonly leases = new Map<number, Lease>();
  private readonly namespaces = new WeakMap<Lease, Namespaces>();
  private last = 0;

  constructor(private readonly order: (node: number, body: AnyRecord) => void) {}

  /** How many were asked for by name: others are there for programs that are counted themselves. */
  get count(): number {
    return [...this.leases.values()].filter((lease) => this.namespaces.get(lease)?.stay !== false).length;
  }

  /** Gives the interfaces of a running container to fresh namespaces; the first process there. */
  async attach(node: number, container: string, rootless: boolean): Promise<number> {
    return (await this.furnish(node, container, rootless, true).lease.made).pid;
  }

  /** The namespaces that a container has, or that it gets for as long as programs run there. */
  async namespaceOf(node: number, container: string, rootless: boolean): Promise<Entrance> {
    const known = this.find(node, container) ?? this.furnish(node, container, rootless, false);
    return { keeper: (await known.lease.made).pid, rootless: known.rootless };
  }

  /** No program runs there any more. */
  release(node: number, container: string): void {
    const known = this.find(node, container);
    if (known?.stay !== false) return;
    this.giveBack(known.lease);
    known.lease.borrower?.end();
  }

  /** Gives the interfaces of a running container to what `make` makes. */
  lend<B extends Borrower>(node: number, container: string, make: Make<B>): Lease<B> {
    const number = ++this.last;
    let lent: Lease['lent'] = () => undefined;
    const answered = new Promise<Lent | undefined>((resolve) => { lent = resolve; });
    const lease: Lease<B> = { node, container, lent, borrower: undefined,
      made: answered.then((news) => this.given(number, lease, news, make)) };
    this.leases.set(number, lease);
    this.order(node, { type: 'InterfacesLent', lease: number, container } as AnyRecord);
    return lease;
  }

  private async given<B extends Borrower>(number: number, lease: Lease<B>, lent: Lent | undefined, make: Make<B>):
  Promise<B> {
    const { node, container } = lease;
    if (lent === undefined) throw new UserError(EXIT.missing, `container ${container} is not running`);
    try {
      const borrower = await make(lent, {
        frame: (place, payload, segment) => this.order(node, { type: 'InterfaceSent', lease: number,
          interface: place, payload, segment } as unknown as AnyRecord),
        question: (port, payload) => this.order(node, { type: 'InterfaceAsked', lease: number, port,
          payload } as unknown as AnyRecord),
        ended: () => this.giveBack(lease) });
      if (this.leases.has(number)) lease.borrower = borrower;
      else borrower.end();
      return borrower;
    } catch (error) {
      this.giveBack(lease);
      throw error;
    }
  }

  private furnish(node: number, container: string, rootless: boolean, stay: boolean): Namespaces {
    const lease = this.lend(node, container, ({ interfaces, gateway, hostname, files }, events) =>
      RealNamespace.make({ interfaces, gateway, hostname,
        files: Object.fromEntries(FILES.map((path) => [path, files[path] ?? ''])) }, rootless, events));
    const namespaces = { lease, rootless, stay };
    this.namespaces.set(lease, namespaces);
    return namespaces;
  }

  private find(node: number, container: string): Namespaces | undefined {
    const lease = [...this.leases.values()].find((each) => each.node === node && each.container === container);
    return lease === undefined ? undefined : this.namespaces.get(lease);
  }

  hear(news: LeaseNews): void {
    const known = this.leases.get(news.lease);
    switch (news.kind) {
      case 'lent': return known?.lent(news);
      case 'frame': return known?.borrower?.send(news.interface, news.payload);
      case 'answer': return known?.borrower?.answer(news.port, news.payload);
      case 'returned':
        this.leases.delete(news.lease);
        known?.lent(undefined);
        known?.borrower?.end();
    }
  }

  /** The host has lost its power, and all of its containers. */
  restarted(node: number): void {
    for (const [lease, known] of this.leases) {
      if (known.node === node) this.hear({ kind: 'returned', lease });
    }
  }

  end(): void {
    for (const lease of [...this.leases.keys()]) this.hear({ kind: 'returned', lease });
  }

  private giveBack(lease: Lease): void {
    const [number] = [...this.leases].find(([, each]) => each === lease) ?? [];
    if (number === undefined) return;
    this.leases.delete(number);
    this.order(lease.node, { type: 'InterfacesReturned', lease: number } as AnyRecord);
  }
}

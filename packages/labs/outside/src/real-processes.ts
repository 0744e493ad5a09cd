// Lends the interfaces of simulated containers to real processes in namespaces of this machine.

import type { OutsideNews } from '@netreel/host';
import { EXIT, UserError } from '@netreel/errors';
import { interfaceInputs } from '@netreel/host/records';
import { type AnyRecord, recordOf } from '@netreel/sim';
import type { NamespaceHandle } from './enter.js';
import { type NamespaceEvents, RealNamespace } from './real-namespace.js';

type LeaseNews = Extract<OutsideNews, { readonly lease: number }>;
type Lent = Extract<OutsideNews, { kind: 'lent' }>;

/** The holder of a container's interfaces: namespaces of this machine, or another machine. */
export interface Borrower {
  /** Sends a frame to the interface with the index `place`. */
  send(place: number, frame: Uint8Array): void;
  /** Delivers a reply of the container's DNS server to the port that sent the query. */
  answer(port: number, answer: Uint8Array): void;
  end(): void;
}

type Make<B extends Borrower> = (lent: Lent, events: NamespaceEvents) => Promise<B>;

interface Lease<B extends Borrower = Borrower> {
  readonly node: number;
  readonly container: string;
  readonly made: Promise<B>;
  /** Receives the container's interfaces and files, or undefined if the container is not running. */
  readonly lent: (news: Lent | undefined) => void;
  borrower: Borrower | undefined;
}

interface Namespaces {
  readonly lease: Lease<RealNamespace>;
  readonly rootless: boolean;
  /** Namespaces of `netreel attach` stay until their container ends. */
  readonly stay: boolean;
}

/** The files that name resolution needs. */
const FILES = ['/etc/hosts', '/etc/resolv.conf'];

export class RealProcesses {
  private readonly leases = new Map<number, Lease>();
  private readonly namespaces = new WeakMap<Lease, Namespaces>();
  private last = 0;
  private readonly notices = new Set<string>();

  constructor(
    private readonly order: (node: number, body: AnyRecord) => void,
    private readonly notice: (text: string) => void,
  ) {}

  /** The number of leases, without those of `RealPrograms`, which counts its programs itself. */
  get count(): number {
    return [...this.leases.values()].filter((lease) => this.namespaces.get(lease)?.stay !== false).length;
  }

  /** Lends a running container's interfaces to new namespaces. Returns the id of their init process. */
  async attach(node: number, container: string, rootless: boolean): Promise<number> {
    return (await this.createNamespaces(node, container, rootless, true).lease.made).pid;
  }

  /** Returns a container's namespaces, and creates them if needed. `release` ends those created here. */
  async namespaceOf(node: number, container: string, rootless: boolean): Promise<NamespaceHandle> {
    const known = this.find(node, container) ?? this.createNamespaces(node, container, rootless, false);
    return { initPid: (await known.lease.made).pid, rootless: known.rootless };
  }

  /** Ends the namespaces of a container in which no real program runs any more. */
  release(node: number, container: string): void {
    const known = this.find(node, container);
    if (known?.stay !== false) return;
    this.giveBack(known.lease);
    known.lease.borrower?.end();
  }

  /** Lends a running container's interfaces to the borrower that `make` creates. */
  lend<B extends Borrower>(node: number, container: string, make: Make<B>): Lease<B> {
    const number = ++this.last;
    let lent: Lease['lent'] = () => undefined;
    const answered = new Promise<Lent | undefined>((resolve) => {
      lent = resolve;
    });
    const lease: Lease<B> = {
      node,
      container,
      lent,
      borrower: undefined,
      made: answered.then((news) => this.given(number, lease, news, make)),
    };
    this.leases.set(number, lease);
    this.order(node, recordOf(interfaceInputs, { type: 'InterfacesLent', lease: number, container }));
    return lease;
  }

  private async given<B extends Borrower>(
    number: number,
    lease: Lease<B>,
    lent: Lent | undefined,
    make: Make<B>,
  ): Promise<B> {
    const { node, container } = lease;
    if (lent === undefined) throw new UserError(EXIT.missing, `container ${container} is not running`);
    try {
      const borrower = await make(lent, {
        frame: (place, payload, segment) =>
          this.order(
            node,
            recordOf(interfaceInputs, { type: 'InterfaceSent', lease: number, interface: place, payload, segment }),
          ),
        question: (port, payload) =>
          this.order(node, recordOf(interfaceInputs, { type: 'InterfaceAsked', lease: number, port, payload })),
        ended: () => this.giveBack(lease),
      });
      if (this.leases.has(number)) lease.borrower = borrower;
      else borrower.end();
      return borrower;
    } catch (error) {
      this.giveBack(lease);
      throw error;
    }
  }

  private createNamespaces(node: number, container: string, rootless: boolean, stay: boolean): Namespaces {
    const lease = this.lend(node, container, ({ interfaces, gateway, hostname, files }, events) =>
      RealNamespace.make(
        { interfaces, gateway, hostname, files: Object.fromEntries(FILES.map((path) => [path, files[path] ?? ''])) },
        rootless,
        events,
        (text) => this.noticeOnce(text),
      ),
    );
    const namespaces = { lease, rootless, stay };
    this.namespaces.set(lease, namespaces);
    return namespaces;
  }

  private noticeOnce(text: string): void {
    if (!this.notices.has(text)) this.notice(text);
    this.notices.add(text);
  }

  private find(node: number, container: string): Namespaces | undefined {
    const lease = [...this.leases.values()].find((each) => each.node === node && each.container === container);
    return lease === undefined ? undefined : this.namespaces.get(lease);
  }

  hear(news: LeaseNews): void {
    const known = this.leases.get(news.lease);
    switch (news.kind) {
      case 'lent':
        return known?.lent(news);
      case 'frame':
        return known?.borrower?.send(news.interface, news.payload);
      case 'answer':
        return known?.borrower?.answer(news.port, news.payload);
      case 'returned':
        this.leases.delete(news.lease);
        known?.lent(undefined);
        known?.borrower?.end();
    }
  }

  /** Ends the leases of a host that has lost its power. */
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
    this.order(lease.node, recordOf(interfaceInputs, { type: 'InterfacesReturned', lease: number }));
  }
}

// The picture of one host as it changes: what was touched is drawn again, all else stays as it was. A run of a thousand
// containers is a thousand changes, not a thousand pictures of a thousand containers.

import { type EngineTables, engineEvents, isHostMode } from '@netreel/engine';
import type { HostTables } from '@netreel/host';
import { type AnyRecord, type LabSpec, isRecord } from '@netreel/sim';
import {
  type ApartMap,
  type EndpointMap,
  type HostMap,
  type NetworkMap,
  apartOf,
  endpointOf,
  headOf,
  networkOf,
} from './host-map.js';

/** A part of the picture. The parts of one kind stand in the order of their keys. */
export type MapItem =
  | ({ readonly kind: 'host' } & Omit<HostMap, 'networks' | 'apart'>)
  /** `isQuiet`: not drawn while nobody is on it. */
  | ({ readonly kind: 'network'; readonly isQuiet: boolean } & Omit<NetworkMap, 'endpoints'>)
  /** `network`: the key of its network. */
  | ({ readonly kind: 'endpoint'; readonly network: number } & EndpointMap)
  | ({ readonly kind: 'apart' } & ApartMap);

/** What a part looks like from now on; null for one that is gone. */
export type ItemChange = readonly [key: number, item: MapItem | null];

const HOST_KEY = 0;

export class HostPicture {
  /** By key, as it was told. */
  private readonly shown = new Map<number, string>();
  private readonly keys = new Map<string, number>();
  private keysGiven = HOST_KEY;
  private readonly containers = new Set<string>();
  private readonly endpoints = new Set<string>();
  private readonly networks = new Set<string>();
  private readonly namespaces = new Set<string>();
  /** Endpoints that left since the last call. */
  private left: ItemChange[] = [];

  constructor(
    private readonly lab: LabSpec,
    private readonly node: number,
    private readonly tables: HostTables,
  ) {
    for (const id of tables.engine.networks.keys()) this.networks.add(id);
    for (const id of tables.engine.containers.keys()) this.containers.add(id);
  }

  /** Notes what an event is about. It has been applied. */
  touch(event: AnyRecord): void {
    const { type, id, container, network, netns } = event as { readonly [field: string]: unknown } & {
      readonly type: string;
    };
    if (type.startsWith('Container')) this.containers.add(id as string);
    else if (typeof container === 'string') this.containers.add(container);
    if (type.startsWith('Endpoint') && typeof id === 'string') this.endpoints.add(id);
    // One that comes again stands behind those that stayed.
    if (isRecord(engineEvents, event, 'EndpointLeft')) this.forget(event.id);
    if (isRecord(engineEvents, event, 'NetworkCreated') || isRecord(engineEvents, event, 'NetworkRemoved'))
      this.networks.add(event.id);
    else if (typeof network === 'string') this.networks.add(network);
    // Who shares a namespace is drawn with the name of its owner.
    if (type.startsWith('Sandbox')) this.namespaces.add(netns as string);
    if (isRecord(engineEvents, event, 'ContainerRenamed'))
      this.namespaces.add(this.tables.engine.containers.get(event.id)?.netns ?? '');
  }

  /** What looks different since the last call. */
  changes(): ItemChange[] {
    const { engine } = this.tables;
    const changes = this.left;
    this.left = [];
    const draw = (key: number, item: MapItem | null): void => {
      const text = item === null ? undefined : JSON.stringify(item);
      if (this.shown.get(key) === text) return;
      if (text === undefined) this.shown.delete(key);
      else this.shown.set(key, text);
      changes.push([key, item]);
    };
    draw(HOST_KEY, { kind: 'host', ...headOf(this.lab, this.node, this.tables) });
    this.findGuests(engine);
    for (const id of this.networks) {
      const row = engine.networks.get(id);
      if (row !== undefined) draw(this.keyOf(id), { kind: 'network', ...networkOf(row) });
      else {
        draw(this.keyOf(id), null);
        this.keys.delete(id);
      }
    }
    for (const id of this.containers) {
      const row = engine.containers.get(id);
      for (const endpoint of row?.endpoints ?? []) this.endpoints.add(endpoint.id);
      draw(
        this.keyOf(id),
        row === undefined || row.endpoints.length > 0 ? null : { kind: 'apart', ...apartOf(engine, row) },
      );
      if (row === undefined) this.keys.delete(id);
    }
    for (const id of this.endpoints) {
      const row = engine.endpoints.get(id);
      const owner = row === undefined ? undefined : engine.containers.get(row.container);
      if (row === undefined || owner === undefined) continue;
      draw(this.keyOf(id), { kind: 'endpoint', network: this.keyOf(row.network), ...endpointOf(owner, row) });
    }
    for (const touched of [this.containers, this.endpoints, this.networks, this.namespaces]) touched.clear();
    return changes;
  }

  private forget(id: string): void {
    const key = this.keys.get(id);
    this.keys.delete(id);
    if (key !== undefined && this.shown.delete(key)) this.left.push([key, null]);
  }

  private findGuests({ netnsGuests, containers }: EngineTables): void {
    if (![...this.namespaces].some((netns) => netnsGuests.has(netns))) return;
    for (const row of containers.values()) {
      if (row.sharesNetns && this.namespaces.has(row.netns) && !isHostMode(row.spec)) this.containers.add(row.id);
    }
  }

  private keyOf(id: string): number {
    let key = this.keys.get(id);
    if (key === undefined) this.keys.set(id, (key = ++this.keysGiven));
    return key;
  }
}

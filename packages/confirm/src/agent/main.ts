// The program of Netreel's own containers on the engine. It ends with its input.

import { createInterface } from 'node:readline';
import { PacketFilter } from './filter.js';
import type { Order, Reply, StreamEvent } from './protocol.js';
import { Relay } from './relay.js';
import { resetConnections } from './reset.js';

const send = (message: Reply | StreamEvent): void =>
  void process.stdout.write(`${JSON.stringify(message)}\n`);
let relay: Relay | undefined;
let filter: PacketFilter | undefined;

createInterface({ input: process.stdin })
  .on('close', () => process.exit())
  .on('line', (line) => {
    const message = JSON.parse(line) as Order | StreamEvent;
    if ('stream' in message) return relay!.take(message);
    try {
      send(obey(message));
    } catch (error) {
      send({ error: (error as Error).message });
    }
  });

function obey(order: Order): Reply {
  if (order.kind === 'filter') return { hits: (filter ??= new PacketFilter()).replace(order.rule) };
  if (order.kind === 'kill') process.kill(order.pid, 'SIGKILL');
  if (order.kind === 'relay') relay = new Relay(order.routes, send);
  if (order.kind === 'upstream') relay!.isSilent = order.isSilent;
  if (order.kind === 'reset') resetConnections(order.ports);
  return {};
}

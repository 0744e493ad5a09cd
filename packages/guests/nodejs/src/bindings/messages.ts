// Message ports between the threads of one program, and copies of values by the algorithm of structured cloning.

import {
  MessageChannel as MachineChannel,
  type MessagePort as MachinePort,
  moveMessagePortToContext,
  receiveMessageOnPort,
} from 'node:worker_threads';
import type { NodeProcess } from '../process/node-process.js';
import { type Port, Ports } from '../threads/ports.js';
import { type BindingMaker, nothing } from './maker.js';
import { defineLazily } from './toolbox.js';

/** Copies values into the program's realm: through a port of the machine's whose other end lies there. */
export class Cloner {
  private ports: { readonly from: MachinePort; readonly to: MachinePort } | undefined = undefined;

  constructor(private readonly node: NodeProcess) {}

  /** Buffers that are `moved` are empty afterwards where they were. */
  clone(value: unknown, moved: readonly ArrayBuffer[] = []): unknown {
    const { from, to } = (this.ports ??= this.open());
    try {
      from.postMessage(value, [...moved]);
    } catch (error) {
      // C++ makes it in the simulator's realm.
      if (Object.prototype.toString.call(error) !== '[object DOMException]') throw error;
      throw new this.node.realm.perContext['DOMException']!((error as Error).message, (error as Error).name);
    }
    return (receiveMessageOnPort(to) as { message: unknown }).message;
  }

  private open(): { readonly from: MachinePort; readonly to: MachinePort } {
    const { port1, port2 } = new MachineChannel();
    port1.unref();
    const to = moveMessagePortToContext(port2, this.node.realm.context);
    this.node.holdNative(() => port1.close());
    return { from: port1, to };
  }
}

export const messaging: BindingMaker = (node) => {
  const { realm } = node;
  const cloner = new Cloner(node);
  const ports = new Ports(node, cloner);
  const { no_message_symbol: noMessage } = node.native('symbols');
  return {
    ...node.native('messaging'),
    setDeserializerCreateObjectFunction: nothing,
    exposeLazyDOMExceptionProperty: (target: object) =>
      defineLazily(realm, target, 'DOMException', false, () => realm.perContext['DOMException']),
    DOMException: realm.perContext['DOMException'],
    structuredClone: (value: unknown, options?: { transfer?: Iterable<ArrayBuffer> }) =>
      cloner.clone(
        value,
        [...(options?.transfer ?? [])].filter((each) => !(each instanceof ports.MessagePort)),
      ),
    MessagePort: ports.MessagePort,
    MessageChannel: class MessageChannel {
      readonly port1: Port;
      readonly port2: Port;
      constructor() {
        [this.port1, this.port2] = ports.pair();
      }
    },
    broadcastChannel: (name: string) => ports.broadcast(String(name)),
    stopMessagePort: (port: Port) => {
      port.started = false;
    },
    drainMessagePort: (port: Port) => {
      while (port.inbox.length > 0) ports.hear(port);
    },
    receiveMessageOnPort: (port: Port) => (port.inbox.length > 0 ? port.inbox.shift() : noMessage),
  };
};

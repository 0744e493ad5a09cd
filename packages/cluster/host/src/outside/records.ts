// What real programs of the user's machine do at the edge of a lab.

import { defineRecords, type RecordOf } from '@netreel/sim';

/** Inputs of the node at which a connection enters or leaves the lab; `connection` numbers it there. */
export const outsideInputs = defineRecords({
  /** A real client connects to a port of the lab; `protocol`: tcp or udp. */
  OutsideConnected: { number: 31, fields: { connection: 'int', protocol: 'text', address: 'ipv4', port: 'int' } },
  /** The real program sent these bytes, or this datagram. */
  OutsideSent: { number: 32, fields: { connection: 'int', payload: 'bytes' } },
  /** It has taken `total` bytes since the connection began: so much more may follow. */
  OutsideRead: { number: 33, fields: { connection: 'int', total: 'int' } },
  /** It sends nothing more; `reset`: nor does it read. */
  OutsideClosed: { number: 34, fields: { connection: 'int', reset: 'flag' } },
  /** The lab could not keep up: its time stood still for so long, and that of real programs went on. */
  OutsideWaited: { number: 39, fields: { connection: 'int', ns: 'ns' } },
});

export type OutsideInput = RecordOf<typeof outsideInputs>;

/** Inputs of a host, containers of which have real processes in their place; `lease` numbers them. */
export const interfaceInputs = defineRecords({
  /** A real process has the interfaces of a running container from now on. */
  InterfacesLent: { number: 35, fields: { lease: 'int', container: 'text' } },
  InterfacesReturned: { number: 36, fields: { lease: 'int' } },
  /**
   * It sent a frame by one of them; `interface`: its place among them, from 0. `segment`: a long TCP segment, which
   * stands for frames with so much payload each; 0 for one frame.
   */
  InterfaceSent: { number: 37, fields: { lease: 'int', interface: 'int', payload: 'bytes', segment: 'int' } },
  /** It asked the name server of its container, from `port` of the loopback there. */
  InterfaceAsked: { number: 38, fields: { lease: 'int', port: 'int', payload: 'bytes' } },
});

export type InterfaceInput = RecordOf<typeof interfaceInputs>;

/** Inputs of a host, containers of which run programs of the user's machine; `program` numbers them. */
export const programInputs = defineRecords({
  /** It wrote into `stream`: stdout or stderr. */
  ProgramWrote: { number: 1310, fields: { program: 'int', stream: 'text', text: 'text' } },
  ProgramEnded: { number: 1311, fields: { program: 'int', status: 'int' } },
});

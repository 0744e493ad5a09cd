// Records without what programs said to each other over the network: headers stay, what follows them is zeros of the
// same length.

import { interfaceInputs, outsideInputs, underlayMessages } from '@netreel/host/records';
import { type AnyRecord, type HistoryRecord, isOmitted, isRecord, recordOf } from '@netreel/sim';
import { ETHERNET, ETHERTYPE, IPV4, IPV4_FRAGMENT, PROTOCOL, TCP, UDP, VXLAN, VXLAN_PORT, read16 } from '@netreel/wire';

/** Inputs that hold what a real program sent. */
const isSent = (body: AnyRecord) =>
  isRecord(outsideInputs, body, 'OutsideSent')
  || isRecord(interfaceInputs, body, 'InterfaceSent')
  || isRecord(interfaceInputs, body, 'InterfaceAsked');

export function withoutPayload<R extends HistoryRecord>(record: R): R {
  const { body } = record;
  if (isRecord(underlayMessages, body, 'FrameCrossed') && !isOmitted(record)) {
    const { frame } = body;
    const buffer = headersOf(frame.buffer.subarray(frame.start, frame.end));
    return {
      ...record,
      body: recordOf(underlayMessages, { ...body, frame: { buffer, start: 0, end: buffer.length } }),
    };
  }
  if (!isSent(body)) return record;
  const { payload } = body;
  return {
    ...record,
    body: {
      ...body,
      payload: body.type === 'InterfaceSent' ? headersOf(payload) : new Uint8Array(payload.length),
    } satisfies typeof body,
  };
}

/** A copy of a frame of which nothing is left but its headers, and those of a frame that it carries. */
function headersOf(frame: Uint8Array): Uint8Array {
  const kept = new Uint8Array(frame.length);
  kept.set(frame.subarray(0, headerBytes(frame, 0)));
  return kept;
}

/** Where the headers end of the frame that begins at `start`. */
function headerBytes(bytes: Uint8Array, start: number): number {
  const network = start + ETHERNET.LENGTH;
  if (bytes.length < network + IPV4.LENGTH || read16(bytes, start + ETHERNET.TYPE) !== ETHERTYPE.ipv4) {
    // ARP carries nothing else; whatever is not known is payload.
    return read16(bytes, start + ETHERNET.TYPE) === ETHERTYPE.arp ? bytes.length : network;
  }
  const transport = network + (bytes[network]! & 15) * 4;
  if ((read16(bytes, network + IPV4.FRAGMENT) & IPV4_FRAGMENT.offsetMask) !== 0) return transport;
  const protocol = bytes[network + IPV4.PROTOCOL];
  if (protocol === PROTOCOL.tcp) return transport + (bytes[transport + TCP.DATA_OFFSET]! >> 4) * 4;
  if (protocol !== PROTOCOL.udp) return transport + UDP.LENGTH;
  const payload = transport + UDP.LENGTH;
  return read16(bytes, transport + UDP.TARGET_PORT) === VXLAN_PORT && payload + VXLAN.LENGTH < bytes.length
    ? headerBytes(bytes, payload + VXLAN.LENGTH)
    : payload;
}

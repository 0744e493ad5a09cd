// Gossip's UDP socket. A message here may be longer than Docker's encoding of it, so it is cut into datagrams of
// Docker's largest size, and meets an MTU as those do.

import type { UdpSocket } from '@netreel/kernel';
import type { SocketAddress } from '@netreel/swarm';
import { GOSSIP_PORT } from './channel.js';
import { MessageDecoder } from './codec.js';
import type { AddressedMessage } from './message.js';
import type { StreamHost } from './stream.js';

/** memberlist's UDPBufferSize. */
const DATAGRAM_BYTES_MAX = 1400;
const INCOMPLETE_MESSAGES_MAX = 1024;

export class MessageDatagrams {
  /** By node: where its last datagram came from. */
  readonly senders = new Map<number, SocketAddress>();
  /** By address and port of the sender. */
  private readonly incomplete = new Map<string, MessageDecoder>();
  private payload: Uint8Array | undefined = undefined;

  constructor(
    readonly socket: UdpSocket,
    private readonly host: Pick<StreamHost, 'codec' | 'countDrop'>,
    private readonly deliver: (message: AddressedMessage) => void,
  ) {
    socket.onReadable = () => this.read();
  }

  /** The first byte of a datagram says whether it continues a message. */
  send({ address, port }: SocketAddress, message: AddressedMessage): void {
    const bytes = this.host.codec.encode(message);
    const payload = (this.payload ??= new Uint8Array(DATAGRAM_BYTES_MAX));
    for (let at = 0; at < bytes.length; at += DATAGRAM_BYTES_MAX - 1) {
      const piece = bytes.subarray(at, at + DATAGRAM_BYTES_MAX - 1);
      payload[0] = Number(at > 0);
      payload.set(piece, 1);
      this.socket.sendTo(address, port, payload.subarray(0, 1 + piece.length));
    }
  }

  private read(): void {
    const { socket, incomplete } = this;
    for (let datagram = socket.receive(); datagram !== undefined; datagram = socket.receive()) {
      const { source: address, sourcePort: port, payload } = datagram;
      const key = `${address} ${port}`;
      const decoder = payload[0] === 0 ? new MessageDecoder(this.host.codec, GOSSIP_PORT) : incomplete.get(key);
      const messages = decoder?.push(payload.subarray(1));
      if (messages === undefined) this.host.countDrop();
      if (incomplete.size >= INCOMPLETE_MESSAGES_MAX) incomplete.clear();
      if (messages?.length === 0) incomplete.set(key, decoder!);
      else incomplete.delete(key);
      for (const message of messages ?? []) {
        this.senders.set(message.from, { address, port });
        this.deliver(message);
      }
    }
  }
}

// A TLS server's callbacks for SNI, OCSP and sessions. C++ would make them from the simulator's real event loop, at
// no fixed virtual time. The gate holds the client's first bytes back and makes the callbacks itself.

import { type Foreign, foreign } from '../internals/foreign.js';
import type { AsyncContext } from '../process/async-context.js';
import type { NodeProcess } from '../process/node-process.js';
import type { Border } from './border.js';
import { type ClientHello, readClientHello } from './client-hello.js';
import { heard } from './tls-callbacks.js';

const SESSION_BYTES = 32;

/** Whether this Node.js needs the gate. Early releases of Node.js 26 do not. */
export const defersHelloCallbacks = (node: NodeProcess): boolean =>
  'clientHelloDone' in (foreign(node.native('tls_wrap')['TLSWrap']).prototype as object);

export class HelloGate {
  private wantsSessions = false;
  private wantsCertificate = false;
  private hello: ClientHello | undefined = undefined;
  private received = Buffer.alloc(0);
  /** Calls that native TLS gets once the gate opens; undefined from then on. */
  private held: (() => void)[] | undefined = [];

  /** `handle`: the program's object. `inner`: the native one behind it. `stream`: the native stream below. */
  constructor(
    private readonly node: NodeProcess,
    private readonly border: Border,
    private readonly handle: Foreign,
    private readonly inner: Foreign,
    private readonly stream: Foreign,
    private readonly context: AsyncContext | undefined,
  ) {}

  install(): void {
    const { inner, stream } = this;
    this.holdBack(stream, 'readBuffer');
    this.holdBack(stream, 'emitEOF');
    this.holdBack(inner, 'receive');
    const { onhandshakedone } = inner;
    Object.assign(inner, {
      enableSessionCallbacks: () => {
        this.wantsSessions = true;
      },
      enableCertCb: () => {
        this.wantsCertificate = true;
      },
      clientHelloDone: () => this.askForCertificate(),
      certCbDone: () => this.useCertificate(),
      onhandshakedone: () => {
        if (this.wantsSessions) this.announceSession();
        return onhandshakedone!();
      },
    });
  }

  private holdBack(target: Foreign, method: string): void {
    const native = target[method]!;
    target[method] = foreign((bytes?: Uint8Array) => {
      const isWanted = this.wantsSessions || this.wantsCertificate;
      if (this.held === undefined || !isWanted) return native.call(target, bytes);
      const copy = bytes && Buffer.from(bytes);
      this.held.push(() => native.call(target, copy));
      if (this.hello !== undefined) return undefined;
      return copy === undefined ? this.open() : this.read(copy);
    });
  }

  private read(bytes: Buffer): void {
    const hello = readClientHello((this.received = Buffer.concat([this.received, bytes])));
    if (hello === 'incomplete') return;
    if (hello === 'malformed') return this.open();
    this.hello = hello;
    if (!this.wantsSessions) return this.askForCertificate();
    const { sessionId, servername, hasTicket } = hello;
    return this.tell('onclienthello', {
      sessionId: this.node.realm.buffer(sessionId),
      servername,
      tlsTicket: hasTicket,
    });
  }

  private askForCertificate(): void {
    if (!this.wantsCertificate || this.hello === undefined) this.open();
    else this.tell('oncertcb', { servername: this.hello.servername, OCSPRequest: this.hello.asksForOcsp });
  }

  private useCertificate(): void {
    const { sni_context: chosen } = this.inner;
    // Left there, it would replace the whole context of the connection, with its ALPN protocols.
    delete this.inner['sni_context'];
    if (chosen !== undefined) this.inner['setKeyCert']!(chosen);
    this.open();
  }

  /** Sessions are never resumed, so their contents do not matter. */
  private announceSession(): void {
    const id = Buffer.alloc(SESSION_BYTES);
    this.node.drawBytes(id);
    this.inner['onnewsession']!(id);
  }

  private tell(callback: string, fields: object): void {
    const { node, border, handle, context } = this;
    heard(node, border, handle, callback, () => [node.realm.object(fields)], context);
  }

  private open(): void {
    const calls = this.held ?? [];
    this.held = undefined;
    for (const call of calls) call();
  }
}

// The name server at 127.0.0.11 inside a container: names of its networks from the engine's tables, everything else
// asked of the servers outside.

import type { TcpListener, UdpSocket } from '@netreel/kernel';
import type { RandomStream } from '@netreel/sim';
import { type Address, type DnsRcode, type DnsRecord, addressWord, read16 } from '@netreel/wire';
import { Forward, type ForwardPort } from './forward.js';
import { DnsListener, type ListenerPort, type Query } from './listener.js';
import { addressOfReverseName } from './resolver.js';

/** Of every answer from the tables. */
const TTL_SECONDS = 600;
/** Questions that may wait for servers outside at one time; further ones are dropped. It was 100 before 2018. */
const FORWARDED_MAX = 1024;

/** The offset of ANCOUNT in a message (RFC 1035 section 4.1.1). */
const ANSWER_COUNT = 6;

/** Types that are answered from the tables: names have no MX, so that nobody outside is asked for one. All others are
 * asked of the servers outside, whatever the name. */
const OWN_TYPES: ReadonlySet<string> = new Set(['A', 'AAAA', 'MX']);

/** What the container's networks know. Names come in lower case, without a dot at their end. */
export interface NameSource {
  /** Addresses of IPv6 where the type is AAAA. */
  resolve(name: string, type: string): { readonly addresses: readonly Address[] } | 'unknown';
  reverse(address: Address): string | undefined;
  /** Whoever set `ndots` himself wants his search domains tried: a bare name is not asked for outside. */
  readonly keepsBareNames?: boolean;
}

/** What is wrong with the answer to one question. */
export interface NameTrouble {
  /** `silence`: nothing is answered at all. */
  readonly failure: '' | 'SERVFAIL' | 'NXDOMAIN' | 'silence';
  readonly delayNs: number;
  /** So many addresses are left out, as long as one stays. */
  readonly missing: number;
}

export interface EmbeddedDnsOptions extends ListenerPort, ForwardPort {
  /** Bound to port 53 of 127.0.0.11 in the container's namespace. */
  readonly socket: UdpSocket;
  /** Bound to the same place, for questions over TCP. */
  readonly listener?: TcpListener;
  readonly names: NameSource;
  readonly random: RandomStream;
  /** Whether a question that no server outside answers gets SERVFAIL, in place of silence. */
  readonly alwaysAnswers?: boolean;
  /** Asked before each answer; undefined where all is well. */
  readonly trouble?: (name: string) => NameTrouble | undefined;
  /** Told of each answer, also of one from outside. */
  readonly answered?: (name: string, type: string, hasRecords: boolean) => void;
}

export class EmbeddedDns {
  private readonly listener: DnsListener;
  private readonly forwarded = new Set<Forward>();

  constructor(private readonly options: EmbeddedDnsOptions) {
    this.listener = new DnsListener(options, options.socket, (query) => this.answer(query), options.listener);
  }

  close(): void {
    this.listener.close();
    for (const question of [...this.forwarded]) question.close();
    this.forwarded.clear();
  }

  private answer(query: Query): void {
    const trouble = this.options.trouble?.(query.name);
    if (trouble === undefined) {
      this.answerNow(query, 0);
    } else if (trouble.failure !== 'silence') {
      const { options } = this;
      options.schedule(options.now() + trouble.delayNs, { fire: () => {
        if (trouble.failure === '') this.answerNow(query, trouble.missing);
        else this.reply(query, trouble.failure as 'SERVFAIL' | 'NXDOMAIN', []);
      } }, undefined);
    }
  }

  private answerNow(query: Query, missing: number): void {
    const { name, question: { type } } = query;
    // Docker 20.10 calls this an invalid query, and says so in its log alone.
    if (type === 'PTR' && !name.endsWith('.arpa') && this.options.alwaysAnswers !== true) return;
    const records = type === 'PTR' ? this.reverse(query) : this.forward(query, missing);
    if (records !== undefined) this.reply(query, 'NOERROR', records);
    else this.askUpstream(query);
  }

  private reverse({ name, question }: Query): DnsRecord[] | undefined {
    const address = addressOfReverseName(name);
    const target = address === undefined ? undefined : this.options.names.reverse(address);
    return target === undefined ? undefined : [{ type: 'PTR', name: question.name, ttlSeconds: TTL_SECONDS, target }];
  }

  private forward({ name, question }: Query, missing: number): DnsRecord[] | undefined {
    if (!OWN_TYPES.has(question.type)) return undefined;
    const known = this.options.names.resolve(name, question.type);
    if (known === 'unknown') return undefined;
    if (question.type === 'MX') return [];
    const head = { name: question.name, ttlSeconds: TTL_SECONDS };
    const asked = known.addresses.filter((address) => (typeof address === 'string') === (question.type === 'AAAA'));
    // The same ones are missing each time.
    const told = missing === 0 ? asked
      : [...asked].sort((one, other) => addressWord(one) - addressWord(other)).slice(0,
        Math.max(1, asked.length - missing));
    return this.options.random.shuffled(told).map((address): DnsRecord =>
      (typeof address === 'number' ? { type: 'A', ...head, address } : { type: 'AAAA', ...head, address }));
  }

  private askUpstream(query: Query): void {
    const { name, question: { type }, asker } = query;
    if (this.options.names.keepsBareNames === true && !name.includes('.') && (type === 'A' || type === 'AAAA')) {
      return this.reply(query, 'NOERROR', []);
    }
    if (this.forwarded.size >= FORWARDED_MAX) return;
    const forwarded = new Forward(this.options, query.payload, asker.overTcp === true, (answer) => {
      this.forwarded.delete(forwarded);
      if (answer !== undefined) this.handBack(query, answer);
      else if (this.options.alwaysAnswers === true) this.reply(query, 'SERVFAIL', []);
    });
    this.forwarded.add(forwarded);
    forwarded.askNext();
  }

  private reply(query: Query, rcode: DnsRcode, records: readonly DnsRecord[]): void {
    this.options.answered?.(query.name, query.question.type, records.length > 0);
    this.listener.reply(query, rcode, records);
  }

  private handBack(query: Query, answer: Uint8Array): void {
    this.options.answered?.(query.name, query.question.type, read16(answer, ANSWER_COUNT) > 0);
    this.listener.handBack(query, answer);
  }
}

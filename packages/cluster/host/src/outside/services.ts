// The router's part of outside services: their addresses, their faults, and the records of their calls.

import type { Kernel } from '@netreel/kernel';
import type { AdmittedCall, GatewayCall, GatewayFailure, GatewayPort } from '@netreel/process';
import {
  type Caveat,
  FlowDraws,
  type Machine,
  type OutsideService,
  hashText,
  reportCaveat,
  serviceNamed,
} from '@netreel/sim';
import {
  ETHERNET,
  ETHERTYPE,
  type Frame,
  IPV4,
  type Ipv4,
  PROTOCOL,
  TCP,
  TCP_FLAG,
  ipv4HeaderBytes,
  read16,
  read32,
} from '@netreel/wire';
import { HOST_NETNS } from '../drivers/bridge.js';
import { made } from '../drivers/links.js';
import type { Faults } from '../fault/faults.js';
import type { EffectOf } from '../fault/effects/all.js';
import type { FaultRule } from '../fault/rule.js';
import type { HostEvent } from '../records.js';

export type OutsideCallEvent = Extract<HostEvent, { type: 'OutsideCalled' | 'OutsideCallEnded' }>;

const PPM = 1_000_000;
/** What an accepted connection without HTTP can suffer. */
const CONNECTION_FAILURES: readonly GatewayFailure[] = ['hang', 'slow'];
const NO_REQUEST = { method: '', path: '', digest: '', isWrite: false, idempotencyKey: '' };
const UNKNOWN_NAMES_MAX = 200;

export class OutsideServices implements GatewayPort {
  readonly services: readonly OutsideService[];
  /** For onlookers alone. */
  onCall: ((event: OutsideCallEvent, content?: CallContent) => void) | undefined = undefined;
  private calls = 0;
  private readonly unknownNames = new Set<string>();
  /** Callers whose connection has just escaped a refusal, which its first request must not risk again. */
  private readonly accepted = new Set<string>();
  private readonly draws = new WeakMap<FaultRule, FlowDraws<GatewayCall>>();

  constructor(
    private readonly machine: Machine,
    private readonly faults: Faults,
  ) {
    this.services = machine.lab.outside?.services ?? [];
  }

  boot(kernel: Kernel): void {
    const loopback = kernel.linkByName(HOST_NETNS, 'lo')!;
    for (const { address } of this.services) made(kernel.addAddress(loopback, address, 32));
  }

  /** A lab with the key `outside` records the names that it lacks. */
  resolve(name: string): Ipv4 | undefined {
    const service = serviceNamed(this.services, name);
    const { unknownNames, machine } = this;
    if (service !== undefined || machine.lab.outside === undefined) return service?.address;
    if (
      /^[a-z\d-]+(\.[a-z\d-]+)+$/.test(name)
      && !name.endsWith('.arpa')
      && !unknownNames.has(name)
      && unknownNames.size < UNKNOWN_NAMES_MAX
    ) {
      unknownNames.add(name);
      const event: HostEvent = { type: 'OutsideNameMissed', name };
      machine.emit(event);
    }
    return undefined;
  }

  /** Whether the frame opens a connection that a fault refuses. */
  refuses(frame: Frame): boolean {
    const opening = this.services.length === 0 ? undefined : openingOf(frame);
    const service = opening && this.services.find(({ address }) => address === opening.target);
    if (opening === undefined || service === undefined) return false;
    const { address, port, targetPort } = opening;
    if (!service.listeners.some((each) => each.port === targetPort)) {
      this.caveat(service.name, [
        'outside-differs',
        `it refused a connection to port ${targetPort}, which is not among its http, https or container.tcp`,
      ]);
      return false;
    }
    const call = { ...NO_REQUEST, service: service.name, address, port };
    const struck = this.strike(call, (failure) => failure === 'refuse');
    if (struck !== undefined) this.record(call, struck).end('reset');
    else if (this.faults.rules.size > 0) this.accepted.add(callerOf(call));
    return struck !== undefined;
  }

  admit(call: GatewayCall, content?: CallContent): AdmittedCall {
    if (serviceNamed(this.services, call.service)!.isPlaceholder) {
      this.caveat(call.service, ['placeholder-answer']);
    }
    const wasAccepted = this.accepted.delete(callerOf(call));
    return this.record(
      call,
      this.strike(call, (failure) =>
        call.method === '' ? CONNECTION_FAILURES.includes(failure) : failure !== 'refuse' || !wasAccepted,
      ),
      content,
    );
  }

  caveat(service: string, caveat: Caveat): void {
    reportCaveat(caveat, { subject: service });
  }

  /** The first rule that strikes a call. */
  private strike(call: GatewayCall, applies: (failure: GatewayFailure) => boolean): Strike | undefined {
    for (const rule of this.faults.rules.values()) {
      const { id, effect, chancePpm } = rule;
      if (effect.kind !== 'outside' || !['', call.service].includes(effect.service) || !applies(effect.failure))
        continue;
      if (chancePpm < PPM && !this.drawsOf(rule).select(call, this.machine.now()).chance(chancePpm, PPM)) continue;
      this.faults.struck(rule);
      return { ...effect, rule: id };
    }
    return undefined;
  }

  private drawsOf(rule: FaultRule): FlowDraws<GatewayCall> {
    return this.draws.getOrInsertComputed(
      rule,
      ({ id }) => new FlowDraws(this.machine.random(`fault/${id}`), (call) => hashText(callerOf(call)) | 0),
    );
  }

  private record(facts: GatewayCall, strike: Strike | undefined, content?: CallContent): AdmittedCall {
    const call = ++this.calls;
    let hasEnded = false;
    this.emit(
      { type: 'OutsideCalled', call, ...facts, fault: strike?.rule ?? '' },
      content && { target: content.target, body: content.body, failure: strike?.failure },
    );
    return {
      failure: strike?.failure,
      delayNs: strike?.delayNs ?? 0,
      end: (ending, status = 0) => {
        if (!hasEnded) this.emit({ type: 'OutsideCallEnded', call, ending, status });
        hasEnded = true;
      },
    };
  }

  private emit(event: OutsideCallEvent, content?: CallContent): void {
    this.machine.emit(event);
    this.onCall?.(event, content);
  }
}

type CallContent = Parameters<GatewayPort['admit']>[1] & { readonly failure?: GatewayFailure | undefined };
type Strike = EffectOf<'outside'> & { readonly rule: string };

const callerOf = ({ service, address, port }: GatewayCall): string => `${service} ${address} ${port}`;

/** The ends of a TCP connection, if this frame has its first segment. */
function openingOf({ buffer, start, end }: Frame) {
  const packet = start + ETHERNET.LENGTH;
  if (read16(buffer, start + ETHERNET.TYPE) !== ETHERTYPE.ipv4) return undefined;
  const segment = packet + ipv4HeaderBytes(buffer, packet);
  if (end < segment + TCP.LENGTH || buffer[packet + IPV4.PROTOCOL] !== PROTOCOL.tcp) return undefined;
  if ((buffer[segment + TCP.FLAGS]! & (TCP_FLAG.syn | TCP_FLAG.ack)) !== TCP_FLAG.syn) return undefined;
  return {
    address: read32(buffer, packet + IPV4.SOURCE),
    port: read16(buffer, segment + TCP.SOURCE_PORT),
    target: read32(buffer, packet + IPV4.TARGET),
    targetPort: read16(buffer, segment + TCP.TARGET_PORT),
  };
}

// Measures of the calls between services. They have the figures of a workload's requests.

import { type Call, type CallSink, NO_ANSWER, isParty, isTurn, requestMatcher, routeOf } from '@netreel/host';
import { LATE } from '@netreel/load';
import { MICROSECOND, NEVER, type SimTime } from '@netreel/sim';
import { CallList } from '../calls/call-list.js';
import { watchEnds, withEnds } from './ended-containers.js';
import type { EndedRun, Meter, MeterKind, Missing } from './meter.js';
import { NOT_WATCHED } from './network.js';
import { Requests, workload } from './requests.js';

export interface CallsSource {
  /** Each is a host, a container or a service. */
  readonly from: string | undefined;
  readonly to: string | undefined;
  /** Such as `GET /prices/*`. */
  readonly request: string | undefined;
  readonly take: string;
  readonly withinNs: number | undefined;
}

const { attempts: _attempts, ...CALL_UNITS } = workload.units;
const EXAMPLES_MAX = 5;

export const calls = {
  units: CALL_UNITS,
  meterOf(source, { network, history }) {
    const chosen = new ChosenCalls(source);
    network.watchCalls(chosen);
    const meter: Meter = (run) => {
      const requests = network.isNeeded ? NOT_WATCHED : chosen.requests(run);
      return 'missing' in requests ? requests : requests.readout(source.take, { ...run, withinNs: source.withinNs });
    };
    return withEnds(meter, watchEnds(history, undefined));
  },
  watchesNodes: true,
  mayHaveTimeouts: true,
} satisfies MeterKind<CallsSource>;

class ChosenCalls implements CallSink {
  private readonly list = new CallList();
  private readonly matches: ReturnType<typeof requestMatcher>;
  /** For the message about a choice without calls. */
  private readonly seen = { edges: new Set<string>(), routes: new Set<string>() };
  private unread: Call | undefined;

  constructor(private readonly source: CallsSource) {
    this.matches = requestMatcher(source.request ?? '');
  }

  add(call: Call): void {
    const { from = call.from.name, to = call.to.name, request } = this.source;
    const { edges, routes } = this.seen;
    if (edges.size <= EXAMPLES_MAX) edges.add(`${call.from.name} to ${call.to.name}`);
    if (!isParty(call.from, from) || !isParty(call.to, to)) return;
    if (routes.size <= EXAMPLES_MAX) routes.add(routeOf(call));
    if (isTurn(call) && !/^turn$/i.test(request ?? '')) this.unread ??= call;
    // Nothing tells for which request a connection has failed, so it counts for each.
    else if (call.protocol === 'none' || this.matches(call)) this.list.add(call);
  }

  requests(run: EndedRun): Requests | Missing {
    const { unread, source, seen } = this;
    const all = this.list.all();
    if (unread !== undefined) {
      const protocol = unread.protocol === 'tls' ? 'TLS' : 'a protocol';
      const advice = 'request: turn measures from each write to the last read before the next';
      return { missing: `${unread.from.name} and ${unread.to.name} use ${protocol} that hides their calls; ${advice}` };
    }
    if (all.length === 0) {
      const [what, examples] = seen.routes.size > 0 ? ['request', seen.routes] : ['from and to', seen.edges];
      const listed =
        [...examples].slice(0, EXAMPLES_MAX).join(', ') + (examples.size > EXAMPLES_MAX ? ' and more' : '');
      return { missing: run.mask(`no call fits ${what}; the run has ${listed ? `calls of ${listed}` : 'none'}`) };
    }
    const reasons = [...new Set(all.flatMap(({ failure }) => failure ?? []))];
    return new Requests(
      {
        target: '',
        beganAt: all[0]!.at,
        intervalNs: MICROSECOND,
        timeoutNs: NEVER,
        isDrawn: true,
        stoppedAt: Math.max(all.at(-1)!.at + MICROSECOND, endOfLoad(run)),
        reasons: reasons.map((reason) => (reason === NO_ANSWER.result ? LATE : reason)),
        sentAt: all.map(({ at }) => at),
        requests: all.map(({ latencyNs, failure }) =>
          failure === undefined ? Math.floor(latencyNs / MICROSECOND) : -1 - reasons.indexOf(failure),
        ),
      },
      source.to ?? '',
    );
  }
}

/** A rate counts until the last workload has stopped sending, also if the calls have ceased before. */
function endOfLoad(run: EndedRun): SimTime {
  const ends = run.results.flatMap(({ step }) => {
    const requests = step.kind === 'command' && step.workload && run.requestsOf(step.workload.name);
    return requests instanceof Requests ? requests.sending.until : [];
  });
  return ends.length > 0 ? Math.max(...ends) : run.endsAt;
}

// Calls as spans of OpenTelemetry, in the JSON encoding of OTLP. A span has a parent only by the application's own
// `traceparent`, or by the word of an imitated proxy.

import { type Call, type Party, routeOf } from '@netreel/host';
import { DEFAULT_EPOCH_SECONDS, type LabSpec, SECOND, type SimTime, hexId } from '@netreel/sim';

const [SPAN_KIND_CLIENT, STATUS_ERROR] = [3, 2];
const TRACEPARENT = /^[\da-f]{2}-(?!0{32})([\da-f]{32})-(?!0{16})([\da-f]{16})-[\da-f]{2}/;
const DATABASES: Partial<Record<Call['protocol'], string>> = { redis: 'redis', postgres: 'postgresql' };

/** An `ExportTraceServiceRequest`. `run` makes its ids differ from those of other runs. */
export function otlpOf(run: string, lab: Pick<LabSpec, 'epochSeconds'>, calls: readonly Call[]): object {
  const byId = new Map(calls.map((call) => [call.id, call]));
  const idOf = (kind: 'span' | 'trace', { id }: Call): string => hexId(id, `${run}/${kind}`, kind === 'span' ? 16 : 32);
  const contextOf = (call: Call): { traceId: string; parentSpanId?: string } => {
    const parent = call.parent === undefined ? undefined : byId.get(call.parent);
    if (parent !== undefined) return { traceId: contextOf(parent).traceId, parentSpanId: idOf('span', parent) };
    const [, traceId, parentSpanId] = TRACEPARENT.exec(call.traceparent ?? '') ?? [];
    return traceId === undefined ? { traceId: idOf('trace', call) } : { traceId, parentSpanId: parentSpanId! };
  };
  const epochNs = BigInt(lab.epochSeconds ?? DEFAULT_EPOCH_SECONDS) * BigInt(SECOND);
  const unixNs = (at: SimTime): string => String(epochNs + BigInt(at));
  const spanOf = (call: Call): object => ({
    ...contextOf(call),
    spanId: idOf('span', call),
    name: routeOf(call),
    kind: SPAN_KIND_CLIENT,
    startTimeUnixNano: unixNs(call.startedAt),
    endTimeUnixNano: unixNs(call.endedAt),
    attributes: attributesOf(detailsOf(call)),
    ...(call.isError && { status: { code: STATUS_ERROR, message: call.result } }),
  });
  const byCaller = Map.groupBy(calls, ({ from }) => JSON.stringify(resourceOf(from)));
  return {
    resourceSpans: [...byCaller.values()].map((own) => ({
      resource: { attributes: attributesOf(resourceOf(own[0]!.from)) },
      scopeSpans: [{ scope: { name: 'netreel' }, spans: own.map(spanOf) }],
    })),
  };
}

type Attributes = Readonly<Record<string, string | number | undefined | false>>;

const resourceOf = ({ name, node, container }: Party): Attributes => ({
  'service.name': name,
  'host.name': node,
  'container.name': container?.name,
});

/** By OpenTelemetry's semantic conventions. */
function detailsOf({ protocol, method, path, result, isError, to }: Call): Attributes {
  const database = DATABASES[protocol];
  return {
    'peer.service': to.name,
    'error.type': isError && result,
    'netreel.protocol': protocol,
    'netreel.peer.container': to.container?.name,
    ...(protocol === 'http' && {
      'http.request.method': method,
      'url.path': path,
      'http.response.status_code': Number(result) || undefined,
    }),
    ...(database && {
      'db.system.name': database,
      'db.operation.name': method,
      'db.query.text': path !== '' && `${method} ${path}`,
    }),
  };
}

const attributesOf = (attributes: Attributes): object[] =>
  Object.entries(attributes).flatMap(([key, value]) =>
    value === undefined || value === false
      ? []
      : { key, value: typeof value === 'number' ? { intValue: String(value) } : { stringValue: value } },
  );

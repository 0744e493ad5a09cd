// Which workloads write, and by which texts their writes are recognised in traffic.

import { flag, hasOperations } from '@netreel/scenario';
import { encodingsOf } from '@netreel/share';
import { writingRequestOf } from '@netreel/views';

type Workload = Readonly<Record<string, unknown>>;

/** The end of a `$uuid`. */
const UUID = '-4[\\da-f]{3}-8[\\da-f]{3}-[\\da-f]{12}';
/** A shorter piece of base64 occurs by chance. */
const ENCODED_LENGTH_MIN = 7;

export function isWriting(workload: Workload): boolean {
  const requests = [workload['requests'] ?? []].flat() as (string | { readonly http: string })[];
  return (
    hasOperations(workload)
    || requests.some((each) => /^\s*(POST|PUT|PATCH|DELETE)\s/.test(typeof each === 'string' ? each : each.http))
  );
}

/** A steady workload whose answers have a content. */
export const asksForPages = (workload: Workload): boolean =>
  !hasOperations(workload) && workload['stream'] === undefined && /^https?:/.test(String(workload['to']));

export function canReadBack(workload: Workload): boolean {
  if (!asksForPages(workload) || isOff(workload['read-back'])) return false;
  const requests = ([workload['requests'] ?? []].flat() as (string | Workload)[]).map((each) => {
    const { http, body, form, multipart, upload }: Workload = typeof each === 'string' ? { http: each } : each;
    const url = String(http).trim();
    const [, method = '', target = '', inLine] = /^(\S*)\s*(\S*)\s*([^]+)?/.exec(url)!;
    const content = body ?? form ?? multipart ?? upload ?? inLine;
    return {
      method,
      url: target,
      headers: {},
      body: typeof content === 'string' ? content : JSON.stringify(content ?? ''),
    };
  });
  return writingRequestOf(requests) !== undefined;
}

/** The workload as `init` tries it. It reads back for long enough that a worker can finish its writes. */
export const withTrialReadBack = (workload: Workload): Workload =>
  canReadBack(workload) ? { ...workload, 'read-back': { for: '6s', check: false } } : workload;

export const isOff = (value: unknown): boolean => flag.safeParse(value).data === false;

/** The source of an expression; empty if no workload has a unique text. */
export function uniqueTextOf(workloads: readonly Workload[]): string {
  return workloads
    .filter(isWriting)
    .flatMap((workload) => {
      const uses = (name: string): boolean => new RegExp(`\\$\\{?${name}\\b`).test(JSON.stringify(workload));
      return [...(uses('id') ? [idPattern(String(workload['name']))] : []), ...(uses('uuid') ? [UUID] : [])];
    })
    .join('|');
}

/** Finds the `$id` of a workload whose name ends so. Queues often carry it in base64. */
export function idPattern(name: string): string {
  const encoded = encodingsOf(`${name}-`).filter(({ length }) => length >= ENCODED_LENGTH_MIN);
  return [`${name}-\\d`, ...encoded.map((each) => each.replaceAll('+', '\\+'))].join('|');
}

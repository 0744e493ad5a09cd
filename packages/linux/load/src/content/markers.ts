// A marker is the unique text of one write: its `$uuid`, or its `$id`, such as `web-12`.

import { placeholdersIn } from '../http/fill.js';
import type { RequestTemplate, VisitPlan } from '../http/plan.js';
import { isSafe } from '../http/safe-request.js';

export type MarkerName = 'uuid' | 'id';

/** The request of a visit that writes its marker, and the name of the marker's placeholder. */
export interface WritingRequest {
  readonly place: number;
  readonly placeholder: MarkerName;
}

/** The `$id` of the visit with this number. */
export const idOf = ({ name, idFormat }: Pick<VisitPlan, 'name' | 'idFormat'>, number: number): string =>
  idFormat?.replace(/0+$/, (zeros) => String(number).padStart(zeros.length, '0')) ?? `${name}-${number}`;

/** The second are those of WebDAV and CalDAV, which may only prepare the place for a later request. */
const STORING_METHODS = [
  ['POST', 'PUT', 'PATCH'],
  ['MKCOL', 'MKCALENDAR', 'PROPPATCH'],
];

/** A workload with an `idFormat` has fitted its `$id` to a stored field, and its `$uuid` may be a mere request id. */
export function writingRequestOf(requests: readonly RequestTemplate[], idFormat?: string): WritingRequest | undefined {
  const placeholders: MarkerName[] = idFormat === undefined ? ['uuid', 'id'] : ['id', 'uuid'];
  for (const methods of STORING_METHODS) {
    for (const placeholder of placeholders) {
      const place = requests.findIndex(
        (request) => methods.includes(request.method) && !isSafe(request) && carries(request, placeholder),
      );
      if (place >= 0) return { place, placeholder };
    }
  }
  return undefined;
}

/** A key or a trace id in a header field is not stored. */
export const carries = ({ url, body, multipart, upload }: RequestTemplate, name: MarkerName): boolean =>
  placeholdersIn(JSON.stringify([url, body, multipart, upload])).includes(name);

/** The text `web-1` does not occur in `web-12`. */
export function countText(body: string, text: string): number {
  return body
    .split(text)
    .slice(1)
    .filter((rest) => !/^\d/.test(rest)).length;
}

/** The body without what `countText` counts. */
export function withoutText(body: string, text: string): string {
  return body.split(text).reduce((before, rest) => before + (/^\d/.test(rest) ? text : ' ') + rest);
}

/** A marker of the same form that no visit writes: a UUID of another variant, or a number that no visit has. */
export function decoyOf(marker: string): string {
  const uuid = marker.replace(/^([\da-f]{8}-[\da-f]{4}-4[\da-f]{3}-)8/, '$19');
  if (uuid !== marker) return uuid;
  // The decoy of a padded number has the same length, as a binary body needs.
  return marker.replace(/\d*$/, (digits) => (/^0\d{3}/.test(digits) ? `9${digits.slice(1)}` : `0${digits}`));
}

// A marker is the unique text of one write: its `$uuid`, or its `$id`, such as `web-12`.

import { placeholdersIn } from '../http/fill.js';
import type { RequestTemplate } from '../http/plan.js';
import { isSafe } from '../http/safe-request.js';

export type MarkerName = 'uuid' | 'id';

/** The request of a visit that writes its marker, and the name of the marker's placeholder. */
export interface WritingRequest {
  readonly place: number;
  readonly placeholder: MarkerName;
}

export function writingRequestOf(requests: readonly RequestTemplate[]): WritingRequest | undefined {
  for (const placeholder of ['uuid', 'id'] as const) {
    const place = requests.findIndex(
      (request) =>
        ['POST', 'PUT', 'PATCH'].includes(request.method) && !isSafe(request) && carries(request, placeholder),
    );
    if (place >= 0) return { place, placeholder };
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

/** A marker of the same form that no visit writes: a UUID of another variant, or a number with a leading zero. */
export function decoyOf(marker: string): string {
  const uuid = marker.replace(/^([\da-f]{8}-[\da-f]{4}-4[\da-f]{3}-)8/, '$19');
  return uuid === marker ? marker.replace(/\d*$/, '0$&') : uuid;
}

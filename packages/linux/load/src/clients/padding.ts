// Which workloads can pad their values. The padding consists of spaces, which reads remove.

import type { HttpOperation, ClientsPlan, Transport } from './plan.js';

/** The value of a put through etcd's gateway, up to its placeholder. Three spaces are `ICAg` in base64. */
const ETCD_PADDING = /(?<="value":")(?:ICAg)*(?=\$value")/;

export const isEtcdCompaction = (transport: Transport): boolean =>
  transport.kind === 'http' && transport.url.endsWith('/v3/kv/compaction');

const isEtcdPut = (transport: Transport): boolean =>
  transport.kind === 'http' && transport.url.endsWith('/v3/kv/put') && ETCD_PADDING.test(transport.body ?? '');

/** An operation of the user's may compare or cut a value, and a queue of the user's may have a limit. */
export function carriesPadding({ operations, feed, isBase64 }: ClientsPlan): boolean {
  if (isBase64) return feed !== undefined && operations.some(({ transport }) => isEtcdPut(transport));
  return operations.every(
    ({ type, transport }) =>
      type === 'leader' || (transport.kind === 'protocol' && transport.options?.['queue'] === undefined),
  );
}

/** A put to etcd gets so much padding in place of its own, rounded down to a multiple of three. */
export function withPadding(operation: HttpOperation, paddingBytes: number | undefined): HttpOperation {
  if (paddingBytes === undefined || !isEtcdPut(operation)) return operation;
  return { ...operation, body: operation.body!.replace(ETCD_PADDING, 'ICAg'.repeat(paddingBytes / 3)) };
}

// The built-in client for etcd's watches: the requests of its HTTP gateway, as a scenario could write them.

import type { ClientUrl } from './client-url.js';

const PORT = 2379;
const WATCHES_MAX = 1000;

const base64 = (text: string): string => Buffer.from(text).toString('base64');
const hasPort = (address: string): boolean => /:\d+$/.test(address);

/** The operations of the key `subscriptions`. A text says what is wrong. */
export function etcdFeedOf(url: ClientUrl, name: string, targets: readonly string[], size: number): object | string {
  const { address, user, password, path, parameters } = url;
  if (user !== '' || password !== undefined)
    return "the URL of etcd has no login; use the workload's login and headers";
  if (address.includes(',')) return 'the members of etcd belong under to, and the URL is etcd://$target';
  const { watches = '1', ...others } = Object.fromEntries(parameters);
  if (path !== '' || Object.keys(others).length > 0 || !/^[1-9]\d*$/.test(watches) || Number(watches) > WATCHES_MAX)
    return `the URL of etcd has no path, and only the parameter watches, from 1 to ${WATCHES_MAX}`;
  const members = /^\$\{?target\}?$/.test(address) ? targets : [address];
  if (members.some(hasPort) && !members.every(hasPort)) return 'give a port for all targets, or for none';
  const post = `POST http://${address}${members.some(hasPort) ? '' : `:${PORT}`}/v3`;
  // Two texts can be joined in base64 if the first has a multiple of three bytes.
  const folder = `netreel/${encodeURIComponent(name)}/`;
  const prefix = folder.padEnd(3 * Math.ceil(folder.length / 3), '/');
  const [key, value] = [`${base64(prefix)}$key`, `${base64('   '.repeat(size / 3))}$value`];
  const watch = { key: base64(prefix), range_end: base64(`${prefix.slice(0, -1)}0`), start_revision: '$next' };
  const position = '.header.revision';
  return {
    publish: { http: `${post}/kv/put`, body: { key, value }, position },
    delete: { http: `${post}/kv/deleterange`, body: { key }, position, ok: '"deleted"' },
    trim: { http: `${post}/kv/compaction`, body: { revision: '$position' } },
    subscribe: {
      http: `${post}/watch`,
      body: JSON.stringify({ create_request: watch }).repeat(Number(watches)),
      events: '.result.events[]',
      position: '.kv.mod_revision',
      value: '.kv.value',
      key: '.kv.key',
      oldest: '.result.compact_revision',
      failed: ['"error"', '"canceled"'],
      // The first watch has the id 0, which the gateway leaves out. The others only fill the connection.
      ...(watches !== '1' && { ignore: '"watch_id"' }),
    },
  };
}

import { join } from 'node:path';
import { Root } from 'protobufjs';
import { Reader } from 'protobufjs/minimal.js';
import { historyCodec } from './rooms.js';

const key = 'c0ffee00'.repeat(8);
const entry = (table, value) => ({ table, key, node: 3, lamport: 9, value, goneAt: 0, print: 2 ** 47 });
const peer = entry('overlay_peer_table', { address: 0x0a00_0102, mac: 0x0242_0a00_0102, vtep: 0xc0a8_410b });
const named = entry('endpoint_table', {
  name: 'web.1',
  names: ['web.1', 'bräu'],
  address: 0x0a00_0102,
  vip: 0,
  vipNames: [],
  service: 's',
  ports: ['tcp/80:80'],
  disabled: true,
});
const tombstone = { ...entry('endpoint_table', null), goneAt: 1.8e12, print: 0 };
const sent = (entries) => ({ type: 'TableEntriesSent', network: 'n', entries });

describe('entries of gossip', () => {
  it.each([
    ['of each kind', [peer, named, tombstone, peer]],
    ['of an empty list', []],
    ['whose key is no hexadecimal number', [peer, { ...peer, key: 'C0x' }]],
    ['with a further key', [{ ...named, value: { ...named.value, more: 1 } }]],
    ['with a value of another type', [{ ...named, value: { ...named.value, names: 5 } }]],
    ['with keys in another order', [Object.fromEntries(Object.entries(peer).reverse())]],
  ])('%s are read as they were written', (_, entries) => {
    const bytes = historyCodec.encodeRecord(sent(entries));
    const expected = JSON.stringify({ ok: true, record: sent(entries) });
    expect(JSON.stringify(historyCodec.decodeRecord(bytes))).toBe(expected);
    expect(JSON.stringify(historyCodec.decodeRecord(Uint8Array.from(bytes)))).toBe(expected);
  });

  it.each([2, 200])('take under 40 %% of their JSON, for %d endpoints', (count) => {
    const entries = Array.from({ length: count }, () => [peer, named]).flat();
    expect(historyCodec.encodeRecord(sent(entries)).length).toBeLessThan(0.4 * JSON.stringify(entries).length);
  });

  it('are read by a protobuf parser that has only the schema', () => {
    const root = new Root();
    root.resolvePath = (_origin, path) => join(__dirname, '../../../../proto', path);
    const type = root.loadSync('netreel/v1/overlay.proto').lookupType('TableEntriesSent');
    const reader = Reader.create(historyCodec.encodeRecord(sent([peer, named, tombstone])));
    reader.uint32();
    const { rows } = type.toObject(type.decode(reader.bytes()), { longs: Number, defaults: true });
    expect(rows).toMatchObject([
      { table: peer.table, node: 3, lamport: 9, print: peer.print, peer: peer.value },
      { endpoint: named.value },
      { goneAt: tombstone.goneAt },
    ]);
    expect(Buffer.from(rows[0].key).toString('hex')).toBe(key);
  });
});

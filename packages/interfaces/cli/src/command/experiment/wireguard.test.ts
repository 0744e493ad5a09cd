// What the commands show of a recorded WireGuard tunnel.

import { ReportRedaction } from '@netreel/share';
import { readScenario } from '@netreel/scenario';
import { TestHome } from '../../testing.js';
import { eventsCommand } from '../replay/events.js';
import { whyLostCommand } from '../diagnose/why-lost.js';

const home = new TestHome('wireguard');
afterAll(() => home.close());

const KEY = 'bmV0cmVlbCBleGFtcGxlIGtleSBvZiBvbmUgZW5kLi4=';
const PEER = 'o1iaF8Gcq6dBknxG0KCCzf2KGE4VPUkhUL3W7V8y9Vc=';
const TEXT = `hosts: 2
steps:
  - host1: echo ${KEY} > key; ip link add wg0 type wireguard; ip link set wg0 up
  - host1: wg set wg0 private-key key peer ${PEER} endpoint 192.168.65.12:9 persistent-keepalive 5; sleep 1
  - host1: wg showconf wg0
`;

it('explains a lost handshake, and prints no private key', async () => {
  const run = await home.record(TEXT);
  const lost = await home.run((context) => whyLostCommand(context, run, [], {}));
  const events = await home.run((context) => eventsCommand(context, run, {}));
  expect(lost.text).toContain('no WireGuard handshake: wg0 of host1 sends to 192.168.65.12:9/udp');
  expect(events.text).toContain('echo *** > key');
  expect(lost.text + events.text).not.toContain(KEY.slice(2, 10));
});

it('masks the keys of a scenario and those that are named secret, but no public ones', () => {
  const redaction = new ReportRedaction(readScenario('keys.yaml', TEXT));
  expect(redaction.mask([KEY, PEER, `PresharedKey = ${'x'.repeat(43)}=`])).toEqual(['***', PEER, 'PresharedKey = ***']);
});

import { bytesOf } from '@netreel/process';
import { type EventBlock, EventDecoder } from './events.js';
import { MESSAGE_TOO_LONG } from './plan.js';
import { FrameDecoder } from './websocket.js';

it('reads events byte by byte, each with its own type and id', () => {
  const blocks: EventBlock[] = [];
  const decoder = new EventDecoder((block) => blocks.push(block));
  const text = '\ufeffdata: ä\r\ndata:b\r\n\r\n: beat\n\nid: 0\revent: up\rdata\r\rid\n\nid: 8\ndata: cut\n';
  for (const byte of bytesOf(text)) decoder.push(Uint8Array.of(byte));
  expect(blocks).toEqual([
    { type: 'message', data: 'ä\nb' },
    { type: 'up', data: '', id: '0' },
    { type: 'message', id: '' },
  ]);
  expect(decoder.push(new Uint8Array(2e6).fill(97))).toBe(MESSAGE_TOO_LONG);
});

it.each([
  ['0101c3 890121 807e0001a4', ['answer 10', 'ä'], undefined],
  ['880203e9', ['answer 8'], 'WebSocket closed with 1001'],
  ['817f0000000100000000', [], MESSAGE_TOO_LONG],
  ['c100', [], 'Not a WebSocket frame'],
])('reads the frames %s byte by byte', (hex, expected, ending) => {
  const seen: string[] = [];
  const decoder = new FrameDecoder(
    (text) => seen.push(text),
    (opcode) => seen.push(`answer ${opcode}`),
  );
  const endings = hex.match(/\w\w/g)!.map((byte) => decoder.push(Uint8Array.of(parseInt(byte, 16))));
  expect([seen, endings.at(-1)]).toEqual([expected, ending]);
});

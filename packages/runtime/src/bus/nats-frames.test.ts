import { FrameReader } from './nats-frames.js';

const PAYLOAD = 'a\r\nMSG x 1 0\r\n\r\n\xff';
const WITH_HEADERS = 'HMSG a.c 2 12 23\r\nNATS/1.0\r\n\r\nMSG y 1 0\r\n\r\n';
const STREAM = Buffer.from(`PING\r\nMSG a.b 7 ${PAYLOAD.length}\r\n${PAYLOAD}\r\n${WITH_HEADERS}` +
  'MSG a.d 12 reply.to 0\r\n\r\n-ERR \'no 5\'\r\n', 'latin1');

it('finds the same frames wherever the stream is cut', () => {
  for (let size = 1; size <= STREAM.length; size++) {
    const frames: string[][] = [];
    const text = (bytes: Uint8Array): string => Buffer.from(bytes).toString('latin1');
    const reader = new FrameReader((sid, subject, payload) => frames.push([sid, subject, text(payload)]),
      (frame) => frames.push([text(frame)]));
    for (let at = 0; at < STREAM.length; at += size) reader.take(STREAM.subarray(at, at + size));
    expect(frames).toEqual(
      [['PING\r\n'], ['7', 'a.b', PAYLOAD], [WITH_HEADERS], ['12', 'a.d', ''], ['-ERR \'no 5\'\r\n']]);
  }
});

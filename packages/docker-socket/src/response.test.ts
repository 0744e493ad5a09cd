import { ResponseReader } from './response.js';

function read(text: string, pieceBytes: number, method = 'GET') {
  const seen = { status: 0, headers: {}, body: '', ends: 0 };
  const reader = new ResponseReader(method, { head: (head) => Object.assign(seen, head),
    data: (bytes) => { seen.body += bytes.toString(); }, end: () => { seen.ends++; } });
  for (let at = 0; at < text.length; at += pieceBytes) reader.take(Buffer.from(text.slice(at, at + pieceBytes)));
  const endsBeforeClose = seen.ends;
  const isWhole = reader.close();
  return { ...seen, endsBeforeClose, isWhole };
}

const OK = 'HTTP/1.1 200 OK\r\n';
const CHUNKED = `${OK}Transfer-Encoding: chunked\r\n\r\n`;

describe.each([1, 7, 1000])('a response in pieces of %i bytes', (size) => {
  it.each([
    ['its length', `${OK}Content-Length: 5\r\n\r\nhello and more`, 'hello'],
    ['its last chunk', `${CHUNKED}2;x=y\r\nhe\r\nC\r\nllo\r\n\r\nagain\r\n0\r\n\r\n`, 'hello\r\n\r\nagain'],
    ['a status without content', 'HTTP/1.1 100 Continue\r\n\r\nHTTP/1.1 204 No Content\r\n\r\n', ''],
  ])('ends by %s', (_, text, body) => {
    expect(read(text, size)).toMatchObject({ body, endsBeforeClose: 1, ends: 1, isWhole: true });
  });

  it.each([OK, 'HTTP/1.1 101 UPGRADED\r\nContent-Length: 0\r\n'])('ends with the connection after %j', (head) => {
    expect(read(`${head}\r\nhello`, size)).toMatchObject({ body: 'hello', endsBeforeClose: 0, ends: 1, isWhole: true });
  });

  it('has no body after HEAD, and joins repeated fields', () => {
    expect(read(`${OK}Content-Length: 5\r\nA: 1\r\na:2\r\n\r\n`, size, 'HEAD'))
      .toMatchObject({ status: 200, headers: { 'content-length': '5', a: '1, 2' }, endsBeforeClose: 1 });
  });

  it.each([OK, `${OK}Content-Length: 5\r\n\r\nhe`, `${CHUNKED}2\r\nhe\r\n`])('is not whole as %j', (text) => {
    expect(read(text, size)).toMatchObject({ ends: 0, isWhole: false });
  });

  it.each(['hello\r\n\r\n', `${OK}Content-Length: x\r\n\r\n`, `${CHUNKED}-1\r\n`])('is refused as %j', (text) => {
    expect(() => read(text, size)).toThrow(/^the answer/);
  });
});

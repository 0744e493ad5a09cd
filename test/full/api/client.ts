// HTTP over a host's socket, with nothing of a client library's own in between.

import { request } from 'node:http';

export interface Heard {
  readonly status: number;
  readonly headers: { readonly [name: string]: string | readonly string[] | undefined };
  readonly text: string;
  /** The document, or each of several that came one a line; undefined where there is none. */
  readonly body: unknown;
}

export interface Said {
  readonly body?: unknown;
  readonly headers?: { readonly [name: string]: string };
  /** What ends at nobody's wish is cut here, once something has come. */
  readonly endless?: boolean;
}

/** Sends one request and hears all of its answer. */
export function ask(socketPath: string, method: string, path: string, said: Said = {}): Promise<Heard> {
  const { body, endless = false } = said;
  const content = body === undefined ? undefined : typeof body === 'string' ? body : JSON.stringify(body);
  return new Promise((resolve, reject) => {
    const sent = request(
      {
        socketPath,
        method,
        path,
        agent: false,
        headers: {
          ...(content === undefined
            ? {}
            : { 'Content-Type': 'application/json', 'Content-Length': String(Buffer.byteLength(content)) }),
          ...said.headers,
        },
      },
      (response) => {
        let text = '';
        const done = (): void => {
          resolve({ status: response.statusCode!, headers: response.headers, text, body: documentOf(text) });
          if (endless) sent.destroy();
        };
        response.setEncoding('utf8');
        response.on('data', (piece: string) => {
          text += piece;
          if (endless) done();
        });
        response.on('end', done);
        response.on('error', done);
      },
    );
    sent.on('error', reject);
    sent.end(content);
  });
}

function documentOf(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

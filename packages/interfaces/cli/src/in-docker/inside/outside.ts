// The agent's requests to the command outside the container.

import { type ClientHttp2Stream, connect } from 'node:http2';
import { Duplex } from 'node:stream';
import { json } from 'node:stream/consumers';
import { type Route, WINDOW_BYTES } from '../protocol.js';

export class Outside {
  private readonly session = connect(
    'http://outside',
    {
      // @ts-expect-error Node.js documents a pair of its own streams, but its types know only web streams.
      createConnection: () => Duplex.from({ readable: process.stdin, writable: process.stdout }),
      settings: { initialWindowSize: WINDOW_BYTES },
    },
    (session) => session.setLocalWindowSize(WINDOW_BYTES),
  );

  constructor(onGone: () => void) {
    process.stdin.once('end', onGone);
    this.session.once('close', onGone);
  }

  open(route: Route, argument: unknown = null): ClientHttp2Stream {
    const path = `/${route}?${encodeURIComponent(JSON.stringify(argument))}`;
    return this.session.request({ ':method': 'POST', ':path': path });
  }

  ask<T>(route: Route, argument?: unknown): Promise<T> {
    return json(this.open(route, argument).end()) as Promise<T>;
  }
}

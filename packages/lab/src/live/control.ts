// Requests to a live lab from other netreel commands: a line of JSON there and one back, over a socket of its own.

import { createConnection } from 'node:net';
import type { ForwardedPort, OutsideFigures } from '@netreel/outside';
import type { FaultRequest, ActiveFault } from './fault-registry.js';
import { wait } from './wait.js';

/** What a lab can be asked. */
export type ControlRequest =
  | { readonly do: 'state' }
  /** Answered with a `LabStatus` as JSON. */
  | { readonly do: 'status' }
  /** Answered with `LivePacketNews` as JSON. */
  | { readonly do: 'packets' }
  /** Answered with `LabProgress` as JSON. */
  | { readonly do: 'progress' }
  | { readonly do: 'down' }
  | { readonly do: 'reset' }
  | { readonly do: 'step'; readonly windows: number }
  | { readonly do: 'fault'; readonly faults: FaultRequest }
  /** Makes namespaces with the interfaces of a running container; the answer is the first process there. */
  | { readonly do: 'attach'; readonly host: string; readonly container: string; readonly rootless: boolean }
  /** A container that is yet to start stands for another machine. */
  | { readonly do: 'expect'; readonly host: string; readonly container: string; readonly machine: string;
    readonly port: number }
  /** Answered with a `JoinedMachine` as JSON, once that container has started. */
  | { readonly do: 'join'; readonly host: string; readonly container: string }
  /** To sockets of the past: another moment, perhaps of another run. */
  | { readonly do: 'show'; readonly run: string; readonly at: string };

/** How a lab is doing. */
export interface LabStatus {
  readonly virtualNs: number;
  readonly faults: readonly ActiveFault[];
  /** Published ports that real clients reach. */
  readonly ports: readonly ForwardedPort[];
  /** Null for a lab that has nothing to do with them. */
  readonly outside: OutsideFigures | null;
  /** The address of its console, with the token; null for a lab without one. */
  readonly console?: string | null;
}

export interface ControlAnswer {
  readonly ok: boolean;
  /** Why not, or what was done. */
  readonly text: string;
}

/** A client that found the queue full tries again after so long. */
const QUEUE_FULL_MS = 200;

/** The lab's answer; undefined when there is no lab at that socket. */
export async function askControl(path: string, request: ControlRequest): Promise<ControlAnswer | undefined> {
  for (;;) {
    const answer = await askOnce(path, request);
    if (answer !== 'queue full') return answer;
    await wait(QUEUE_FULL_MS);
  }
}

function askOnce(path: string, request: ControlRequest): Promise<ControlAnswer | undefined | 'queue full'> {
  return new Promise((resolve) => {
    const connection = createConnection(path);
    let text = '';
    connection.on('connect', () => connection.write(`${JSON.stringify(request)}\n`));
    connection.on('data', (bytes) => { text += bytes.toString(); });
    // A lab that more people ask at once than its socket holds is no lab that is gone.
    connection.on('error', ({ code }: NodeJS.ErrnoException) => resolve(code === 'EAGAIN' ? 'queue full' : undefined));
    connection.on('close', () => resolve(text === '' ? undefined : JSON.parse(text) as ControlAnswer));
  });
}

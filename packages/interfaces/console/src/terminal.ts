// A shell in a lab that is up, as `docker exec -it` or `netreel shell` opens one, over a WebSocket of the page.

import { DockerClient } from '@netreel/docker-socket';
import { type LabState, ShellClient, engineOf, shellTransport } from '@netreel/lab';
import { parseJson } from '@netreel/text';
import type { WebSocket } from 'ws';

/** Messages of the page: what was typed, or the size of its window. */
interface TerminalMessage {
  readonly typed?: string;
  readonly size?: readonly [columns: number, rows: number];
}

/** What is no message asks for nothing. */
function messageIn(text: string): TerminalMessage {
  return Object(parseJson(text)) as TerminalMessage;
}

const SHELL = ['sh', '-c', 'command -v bash >/dev/null && exec bash; exec sh'];

export async function openTerminal(page: WebSocket, lab: LabState, host: string, container: string): Promise<void> {
  if (container === '') return openHostTerminal(page, lab, host);
  if (lab.hosts[host] === undefined) return page.close(1008, `there is no host ${host}`);
  const client = new DockerClient(engineOf(lab, host));
  const post = (path: string, body: object | null, query = {}): ReturnType<DockerClient['send']>['answer'] =>
    client.send({ method: 'POST', path, query, body: body as never }).answer;
  // What is typed before the shell is there waits for it.
  page.pause();
  const made = await post(`/containers/${container}/exec`, {
    AttachStdin: true,
    AttachStdout: true,
    AttachStderr: true,
    Tty: true,
    Cmd: SHELL,
  }).finally(() => page.resume());
  const { Id: exec, message } = made.body as { readonly Id?: string; readonly message?: string };
  if (exec === undefined) {
    page.send(`${message ?? 'no shell there'}\r\n`);
    return page.close();
  }
  const shell = client.send(
    { method: 'POST', path: `/exec/${exec}/start`, query: {}, body: { Detach: false, Tty: true } },
    { bare: true, duplex: true, piece: ({ text }) => page.send(text) },
  );
  page.on('message', (bytes) => {
    const { typed, size } = messageIn(String(bytes));
    if (typeof typed === 'string') shell.given(Buffer.from(typed));
    if (Array.isArray(size)) void post(`/exec/${exec}/resize`, null, { w: String(size[0]), h: String(size[1]) });
  });
  page.on('close', () => shell.hangUp());
  await shell.answer.catch(() => undefined);
  page.close();
}

async function openHostTerminal(page: WebSocket, lab: LabState, host: string): Promise<void> {
  page.pause();
  try {
    const shell = await ShellClient.open(shellTransport(lab.control), { host, line: '', tty: true }).finally(() =>
      page.resume(),
    );
    if (page.readyState !== page.OPEN) return;
    page.on('message', (bytes) => {
      const { typed, size } = messageIn(String(bytes));
      if (typeof typed === 'string') void shell.write(Buffer.from(typed));
      if (size !== undefined) void shell.send({ size });
    });
    page.on('close', () => void shell.send({ signal: 'SIGHUP' }));
    const decoder = new TextDecoder();
    await shell.run(
      (_, bytes) => new Promise((resolve) => page.send(decoder.decode(bytes, { stream: true }), resolve)),
    );
  } catch (error) {
    page.send(`${(error as Error).message}\r\n`);
  }
  page.close();
}

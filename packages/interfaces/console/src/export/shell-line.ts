// Shell lines for what a docker command alone does not say: raw API requests, and standard input.

import type { ApiRequest } from '@netreel/docker-api';
import { shellWord } from '@netreel/text';
import { SECOND, type SimTime } from '@netreel/sim';

export interface Input {
  readonly at: SimTime;
  readonly text: string;
}

export const [CTRL_C, CTRL_D] = ['\x03', '\x04'];

export const hasControlKeys = (input: readonly Input[]): boolean =>
  input.some(({ text }) => [...text].some((key) => key < ' ' && !'\r\n'.includes(key)));

export const dockerLine = (words: readonly string[]): string => `docker ${words.map(shellWord).join(' ')}`;

/** The request as it was sent, with names for ids. */
export function curlLine(
  { method, path, query, repeated, body, content, version }: ApiRequest,
  nameOf: (id: string) => string,
): string {
  const parts = path.split('/').map(nameOf);
  // The version of a swarm object counts all changes of the store, which differ from run to run.
  const object = /^\/(service|node)s\/[^/]+\/update$/.exec(path)?.[1];
  const search = new URLSearchParams(
    Object.entries(query)
      .filter(([key]) => object === undefined || key !== 'version')
      .flatMap(([key, value]) => (repeated?.[key] ?? [value]).map((each): [string, string] => [key, each])),
  );
  if (object !== undefined) search.append('version', '');
  const current =
    object === undefined ? '' : `"$(${dockerLine([object, 'inspect', '-f', '{{.Version.Index}}', parts[2]!])})"`;
  const url = `http://docker${version === undefined ? '' : `/v${version}`}${parts.map(encodeURIComponent).join('/')}`;
  const curl = `curl -sS --fail-with-body --unix-socket /var/run/docker.sock -X ${method} ${shellWord(
    search.size === 0 ? url : `${url}?${search}`,
  )}${current}`;
  if (content !== undefined) {
    return `echo ${content} | base64 -d | ${curl} -H 'Content-Type: application/x-tar' --data-binary @-`;
  }
  const json = JSON.stringify(body, (_, value: unknown) => (typeof value === 'string' ? nameOf(value) : value));
  return body === null ? curl : `${curl} --json ${shellWord(json)}`;
}

/** A command that prints the input with its pauses, and then runs `end`. Keys at a terminal are joined into lines. */
export function inputLine(start: SimTime, input: readonly Input[], isTerminal: boolean, end?: string): string {
  const commands: string[] = [];
  let [last, pending] = [start, ''];
  for (const [place, { at, text }] of input.entries()) {
    pending = !isTerminal
      ? pending + text
      : [...text].reduce(
          (line, key) => (key === '\x7f' ? line.slice(0, -1) : line + (key === '\r' ? '\n' : key)),
          pending,
        );
    if (!pending.endsWith('\n') && place < input.length - 1) continue;
    if (at - last >= SECOND / 10) {
      commands.push(`sleep ${((at - last) / SECOND).toFixed(3)}`);
      last = at;
    }
    commands.push(`printf %s ${shellWord(pending)}`);
    pending = '';
  }
  if (end !== undefined) commands.push(end);
  return commands.length === 1 ? commands[0]! : `(${commands.join('; ')})`;
}

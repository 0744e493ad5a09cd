// One call of a host's Docker API, for commands that make containers of their own.

import type { DockerClient } from '@netreel/docker-socket';
import { EXIT, UserError } from '@netreel/errors';

/** The body of its answer. */
export async function askEngine(
  client: DockerClient,
  method: 'GET' | 'POST' | 'DELETE',
  path: string,
  query: { readonly [key: string]: string } = {},
  body: object | null = null,
): Promise<unknown> {
  const answer = await client.send({ method, path, query, body: body as never }).answer;
  if (answer.status > 0 && answer.status < 400) return answer.body;
  const { message = `${path}: ${answer.status}` } = answer.body as { readonly message?: string };
  throw new UserError(EXIT.wrong, message);
}

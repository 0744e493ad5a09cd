// All hosts of a lab that has just come up in one swarm, by the calls that `docker swarm init` and `join` make.

import type { ApiAnswer, ApiRequest } from '@netreel/docker-api';
import { DockerClient } from '@netreel/docker-socket';
import { EXIT, UserError } from '@netreel/errors';
import type { Json } from '@netreel/sim';

const LISTEN = { ListenAddr: '0.0.0.0:2377', AdvertiseAddr: '', DataPathAddr: '', Availability: 'active' };

/** The first host manages, all others are workers. `hosts`: addresses of their unix sockets, by name. */
export async function formSwarm(hosts: Readonly<Record<string, string>>, apiVersion: string): Promise<void> {
  const [first, ...others] = Object.entries(hosts).map(([name, address]) => (method: ApiRequest['method'], path: string,
    body: Json = null): Promise<Json> => new DockerClient(address.replace(/^unix:\/\//, ''), apiVersion)
    .send({ method, path, query: {}, body }).answer.then((answer) => bodyOf(name, answer)));
  await first!('POST', '/swarm/init', { ...LISTEN, ForceNewCluster: false, Spec: {} });
  if (others.length === 0) return;
  const { JoinTokens: tokens } = await first!('GET', '/swarm') as { JoinTokens: { Worker: string } };
  const { Swarm: swarm } = await first!('GET', '/info') as { Swarm: { NodeAddr: string } };
  for (const join of others) {
    await join('POST', '/swarm/join', { ...LISTEN, RemoteAddrs: [`${swarm.NodeAddr}:2377`], JoinToken: tokens.Worker });
  }
}

function bodyOf(host: string, { status, body }: ApiAnswer): Json {
  if (status >= 200 && status < 300) return body as Json;
  const { message = `status ${status}` } = body as { message?: string };
  throw new UserError(EXIT.unreachable, `${host} could not join the swarm: ${message}`);
}

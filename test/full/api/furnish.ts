// One of everything that can be asked about, on an engine behind a socket.

import { ask } from './client.js';

/** What stands for `{}` in a path, by what the path begins with. */
export type Things = { readonly [kind: string]: string };

interface Answer {
  readonly Id: string;
  readonly ID: string;
}

async function must(socket: string, method: string, path: string, body?: unknown): Promise<Answer> {
  const heard = await ask(socket, method, path, body === undefined ? {} : { body });
  if (heard.status >= 400) throw new Error(`${method} ${path}: ${heard.status} ${heard.text}`);
  return heard.body as Answer;
}

/** One of everything that can be asked about. */
export async function furnish(socket: string): Promise<Things> {
  await must(socket, 'POST', '/swarm/init', { ListenAddr: '0.0.0.0:2377', AdvertiseAddr: '192.168.65.11' });
  await must(socket, 'POST', '/volumes/create', { Name: 'data', Labels: { a: 'b' } });
  const { Id: network } = await must(socket, 'POST', '/networks/create', { Name: 'lab', Labels: { a: 'b' } });
  await must(socket, 'POST', '/networks/create', { Name: 'ov', Driver: 'overlay', Attachable: true });
  const { Id: container } = await must(socket, 'POST', '/containers/create?name=web', {
    Image: 'nginx',
    Labels: { a: 'b' },
    Healthcheck: { Test: ['CMD', 'true'], Interval: 1e9 },
    ExposedPorts: { '80/tcp': {} },
    StopTimeout: 1,
    HostConfig: {
      NetworkMode: 'lab',
      Binds: ['data:/data'],
      PortBindings: { '80/tcp': [{ HostPort: '8080' }] },
      Annotations: { a: 'b' },
      Memory: 64 << 20,
    },
    NetworkingConfig: { EndpointsConfig: { lab: { Aliases: ['www'] } } },
  });
  await must(socket, 'POST', `/containers/${container!}/start`);
  await must(socket, 'POST', '/networks/ov/connect', { Container: 'web' });
  await must(socket, 'POST', '/containers/create?name=idle', { Image: 'busybox' });
  const { Id: exec } = await must(socket, 'POST', '/containers/web/exec', { Cmd: ['true'], AttachStdout: true });
  await must(socket, 'POST', '/commit?container=web&repo=mine&tag=1');
  const { ID: secret } = await must(socket, 'POST', '/secrets/create', { Name: 'key', Data: 'YQ==', Labels: {} });
  const { ID: config } = await must(socket, 'POST', '/configs/create', { Name: 'conf', Data: 'YQ==', Labels: {} });
  const { ID: made } = await must(socket, 'POST', '/services/create', {
    Name: 'api',
    Labels: { a: 'b' },
    TaskTemplate: { ContainerSpec: { Image: 'nginx' }, Networks: [{ Target: 'ov' }] },
    Mode: { Replicated: { Replicas: 2 } },
    EndpointSpec: { Ports: [{ Protocol: 'tcp', TargetPort: 80, PublishedPort: 8081 }] },
  });
  await must(socket, 'POST', '/containers/create?name=pause', { Image: 'busybox', Cmd: ['sleep', '5'] });
  await must(socket, 'POST', '/containers/pause/start');
  await must(socket, 'POST', '/containers/pause/wait');
  const [task] = (await must(socket, 'GET', '/tasks')) as unknown as { readonly ID: string }[];
  const [node] = (await must(socket, 'GET', '/nodes')) as unknown as { readonly ID: string }[];
  return {
    containers: container,
    networks: network,
    volumes: 'data',
    images: 'mine:1',
    exec,
    secrets: secret,
    configs: config,
    services: made,
    tasks: task!.ID,
    nodes: node!.ID,
    plugins: 'none',
    distribution: 'busybox',
  };
}

/** What questions need beside their path. */
const PARAMETERS: { readonly [path: string]: string } = {
  '/containers/{}/logs': '?stdout=1',
  '/services/{}/logs': '?stdout=1',
  '/tasks/{}/logs': '?stdout=1',
  '/containers/{}/archive': '?path=/etc/hosts',
  '/containers/{}/stats': '?stream=0',
  '/containers/json': '?all=1&size=1',
  '/events': '?until=1&since=0',
  '/images/search': '?term=x',
  '/images/get': '?names=busybox',
  '/services': '?status=1',
  '/plugins/privileges': '?remote=x',
};

/** The path and parameters of a question, with what it is about filled in. */
export function questionOf(path: string, things: Things): string {
  const kind = path.split('/')[1]!;
  return `${path.replace('{}', things[kind] ?? 'nothing')}${PARAMETERS[path] ?? ''}`;
}

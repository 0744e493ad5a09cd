// For each rule about swarms, a stack that it has to name, and the change that mends it.

export interface ClusterCase {
  readonly cell: readonly [service: string, fault: string];
  readonly services: Record<string, object>;
  /** Keys of the scenario. */
  readonly keys?: object;
  /** The service at fault, and a part of the evidence. */
  readonly finding: readonly [service: string, evidence: string];
  /** Absent where the drill's own override file has to mend it. */
  readonly mended?: Partial<Pick<ClusterCase, 'services' | 'keys'>>;
}

const ports = ['8080:80'];
const on = (...constraints: string[]) => ({ placement: { constraints } });
const healthcheck = { test: 'curl -fs localhost', interval: '1s' };
const nginx = (deploy: object, more = {}) => ({ image: 'nginx', ports, healthcheck, deploy, ...more });
const WORKERS = on('node.role == worker');
const ROLLS_BACK = { failure_action: 'rollback' };
const labelled = (...hosts: string[]) =>
  ({ hosts: 3, swarm: { labels: Object.fromEntries(hosts.map((host) => [host, { web: 'yes' }])) } });

const PROXY = { image: 'node:22', ports, deploy: on('node.role == manager'), command: ['node', '-e', `
  http.createServer((_, out) => http.get('http://api', { agent: false }, (answer) => answer.pipe(out))
    .on('error', () => out.writeHead(502).end())).listen(80);`] };

const POOLED = { image: 'node:22', ports, deploy: on('node.hostname == host1'), command: ['node', '-e', `
  let link, cache;
  http.createServer((_, out) => {
    cache ??= net.connect(6379, 'cache').on('error', () => { cache = undefined; }).resume();
    cache.write('PING\\r\\n');
    link ??= net.connect(6379, 'db').on('error', () => { link = undefined; });
    link.once('data', () => out.end()).write('PING\\r\\n');
  }).listen(80);`] };

const TRAEFIK = { image: 'traefik:v3.1', ports, deploy: on('node.role == manager'),
  volumes: ['/var/run/docker.sock:/var/run/docker.sock'],
  command: ['--entrypoints.web.address=:80', '--providers.swarm.exposedbydefault=false'] };

const routed = (more = {}) => nginx({ replicas: 2, labels: { 'traefik.enable': 'true', ...more,
  'traefik.http.routers.api.rule': 'PathPrefix(`/`)', 'traefik.http.services.api.loadbalancer.server.port': '80' } },
{ ports: [] });

export const CLUSTER_CASES: Record<string, ClusterCase> = {
  'moved-from-volume': {
    cell: ['web', 'power-loss'],
    keys: { hosts: 3 },
    services: { web: nginx(WORKERS, { volumes: ['data:/srv/uploads'] }) },
    finding: ['web', 'its volume at /srv/uploads is local to'],
  },
  'too-few-managers': {
    cell: ['web', 'leader'],
    keys: { hosts: 3, swarm: { managers: 2 } },
    services: { web: nginx({ mode: 'global' }) },
    finding: ['swarm', 'without host1 there is no leader'],
    mended: { keys: { swarm: { managers: 3 } } },
  },
  'nowhere-to-go': {
    cell: ['web', 'drain'],
    keys: labelled('host2'),
    services: { web: nginx(on('node.labels.web == yes')) },
    finding: ['web', 'scheduling constraints not satisfied on 2 nodes'],
    mended: { keys: labelled('host2', 'host3') },
  },
  'task-not-replaced': {
    cell: ['web', 'kill'],
    services: { web: nginx({ restart_policy: { condition: 'none' } }) },
    finding: ['web', 'it wants 0 of 1 tasks'],
  },
  'stuck-update': {
    cell: ['web', 'redeploy'],
    services: { web: nginx({ replicas: 2, placement: { max_replicas_per_node: 1 },
      update_config: { order: 'start-first' } }) },
    finding: ['web', 'max replicas per node'],
  },
  'docker-bug': {
    cell: ['api', 'gossip'],
    keys: { engine: 29 },
    services: { web: PROXY, api: nginx(WORKERS, { ports: [] }) },
    finding: ['swarm', 'its names are not'],
    mended: { keys: { engine: 28 } },
  },
  'forgotten-connections': {
    cell: ['web', 'idle'],
    // The cache sends keep-alives, and is not to blame.
    services: { web: POOLED, cache: { image: 'redis:7' },
      db: { image: 'redis:7', command: 'redis-server --tcp-keepalive 0', deploy: WORKERS } },
    finding: ['db', 'web used its connection after the pause'],
  },
  'replicas-on-one-node': {
    cell: ['web', 'power-loss'],
    keys: labelled('host2'),
    services: { web: nginx({ replicas: 2, ...on('node.labels.web == yes') }) },
    finding: ['web', 'its 2 tasks ended with host2'],
    mended: { keys: labelled('host2', 'host3') },
  },
  'update-gap': {
    cell: ['web', 'redeploy'],
    services: { web: nginx({ update_config: ROLLS_BACK }) },
    finding: ['web', 'its only task stops before a new one starts'],
  },
  'traffic-before-ready': {
    cell: ['web', 'redeploy'],
    services: { web: nginx({ replicas: 2 }, { healthcheck: undefined }) },
    finding: ['web', 'a new task refused a connection to port 80'],
    mended: { services: { web: nginx({ replicas: 2 }) } },
  },
  'stopped-tasks-asked': {
    cell: ['api', 'redeploy'],
    services: { web: TRAEFIK, api: routed() },
    finding: ['web', 'it connects to the task at'],
    mended: { services: { api: routed({ 'traefik.docker.lbswarm': 'true' }) } },
  },
  'no-rollback': {
    cell: ['web', 'redeploy'],
    services: { web: nginx(WORKERS, { volumes: ['data:/srv/uploads'] }) },
    finding: ['web', 'its failure_action is pause'],
  },
};

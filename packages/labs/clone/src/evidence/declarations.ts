// What a container or service declares, taken from its settings and labels before they are redacted.

import { Steps } from '@netreel/patterns';
import {
  isRouted,
  labelledNetwork,
  matcherArguments,
  providersOf,
  readLabels,
  traefikLabelsOf,
} from '@netreel/servers';
import {
  type Cluster,
  type Declarations,
  type Item,
  type ProxyKind,
  type ProxyRoute,
  type Runnable,
  splitPair,
  valuesOf,
} from '../cluster.js';
import { HIDDEN } from '../privacy/vocabulary.js';
import { argumentsOf, isPort, mentionsIn, settingsOf } from './settings.js';

type Pairs = ReadonlyMap<string, string>;

const PROXY_IMAGES: readonly (readonly [ProxyKind, RegExp])[] = [
  ['traefik', /(^|\/)traefik(:[^/]*)?$/],
  ['caddy', /caddy-docker-proxy[^/]*$/],
  ['nginx-proxy', /(^|\/)nginx-proxy(:[^/]*)?$/],
];

/** For the patterns in a proxy's constraints, on the labels of one container. */
const MATCH_STEPS_MAX = 100_000;

export const pairsOf = (item: Item, flag: 'label' | 'container-label' | 'env'): Pairs =>
  new Map(valuesOf(item, flag).map(splitPair));

/** The names of linked containers by their aliases. */
export const linksOf = (item: Runnable): Pairs =>
  new Map(
    [item, ...item.endpoints]
      .flatMap((each) => valuesOf(each, 'link'))
      .map((link) => [link.split(':').at(-1)!, link.split(':')[0]!]),
  );

/** `names` are those of the `cluster`, which is absent once redacted. A task inherits its `image`'s health check. */
export function declarationsOf(
  item: Runnable,
  names: ReadonlySet<string>,
  image?: Item,
  cluster?: Cluster,
): Declarations {
  const [labels, links] = [pairsOf(item, 'label'), linksOf(item)];
  const known = links.size === 0 ? names : new Set([...names, ...links.keys()]);
  const check = [item, image ?? item].flatMap((each) => valuesOf(each, 'health-cmd')).slice(0, 1);
  const needs = (labels.get('com.docker.compose.depends_on') ?? '').split(',').flatMap((entry) => {
    const [, service = HIDDEN, condition = 'started'] =
      /^([\w.-]+)(?::service_(started|healthy|completed)|$)/.exec(entry) ?? [];
    return service === HIDDEN ? [] : { service, condition };
  });
  const taskSites = traefikRoutes(pairsOf(item, 'container-label'), names).flatMap(({ serves }) => serves);
  return {
    ...(taskSites.length > 0 && { taskSites }),
    settings: mentionsIn(settingsOf(item), known),
    checks: mentionsIn(argumentsOf(check), known),
    needs,
    routes: [...traefikRoutes(labels, names), ...caddyRoutes(labels), ...virtualHosts(pairsOf(item, 'env'))],
    proxy: proxyOf(item, names, cluster),
  };
}

function proxyOf(item: Runnable, names: ReadonlySet<string>, cluster: Cluster | undefined): Declarations['proxy'] {
  const [words, variables] = [[...item.entrypoint, ...item.command], pairsOf(item, 'env')];
  const providers = providersOf(words, variables);
  const text = [...words, ...valuesOf(item, 'env')].join(' ');
  const isTraefik = /(--|traefik_)providers[._](docker|swarm)/i.test(text);
  const kind = isTraefik ? 'traefik' : PROXY_IMAGES.find(([, image]) => image.test(item.image))?.[0];
  if (kind === undefined) return undefined;
  const named = /(?:providers.(?:docker|swarm).network|ingress.networks)[= ](\S+)/i.exec(text)?.[1] ?? '';
  const network = names.has(named) ? named : undefined;
  if (kind !== 'traefik') return { kind, network, ignored: [] };
  if (providers === undefined || cluster === undefined) return { kind, network };
  const ignored = (['containers', 'services'] as const).flatMap((section) =>
    cluster[section].flatMap((backend: Runnable) => {
      const [labels, provider] = [pairsOf(backend, 'label'), providers[section]];
      if (traefikRoutes(labels, names).length === 0) return [];
      return provider && isRouted(Object.fromEntries(labels), provider, new Steps(MATCH_STEPS_MAX)) === true
        ? []
        : backend.name;
    }),
  );
  return { kind, network, ignored };
}

const portIn = (text?: string): number | undefined => (isPort(Number(text)) ? Number(text) : undefined);

const hostNamesIn = (text = ''): string[] =>
  text
    .toLowerCase()
    .split(/[\s,`"']+/)
    .flatMap((word) => /^(?:https?:\/\/)?((?:\*\.)?[a-z\d][\w.-]{0,252})(?::\d+)?$/.exec(word)?.[1] ?? [])
    .filter((name) => name !== HIDDEN);

function traefikRoutes(given: Pairs, names: ReadonlySet<string>): ProxyRoute[] {
  // Older recordings have hidden the name of a router's service.
  const known = [...given].filter(([key, value]) => value !== HIDDEN || !key.endsWith('.service'));
  const labels = traefikLabelsOf(Object.fromEntries(known));
  if (!labels.isOn('enable', true)) return [];
  const { routers, services } = readLabels(labels);
  const network = labelledNetwork(labels);
  return services.flatMap(({ protocol, name, port, url }) => {
    const own = routers.filter((each) => each.protocol === protocol && each.service === name);
    // Traefik gives a router to every container, but only a label shows that somebody means to use it.
    if (url !== undefined || (own.length === 0 && (routers.length > 0 || port === undefined))) return [];
    const key = port === undefined ? `routers.${own[0]!.name}.rule` : `services.${name}.loadbalancer.server.port`;
    const hosts = own.flatMap(({ rule = '' }) => matcherArguments(rule, 'Host(?:SNI)?').flatMap(hostNamesIn));
    return {
      kind: 'traefik',
      key: `traefik.${protocol}.${key}`,
      port: portIn(port),
      network: network === undefined || names.has(network) ? network : HIDDEN,
      serves: [...new Set(hosts)],
      isImplicit: !labels.isOn('enable'),
    };
  });
}

function caddyRoutes(labels: Pairs): ProxyRoute[] {
  return [...labels].flatMap(([key, value]): ProxyRoute[] => {
    const site = /^(caddy(?:_\d+)?)\.[\w.]*reverse_proxy(_\d+)?$/.exec(key)?.[1];
    const upstream = /\{\{ *upstreams(?: +"?([a-z]\w+)"?)?(?: +(\d+))? *\}\}/.exec(value);
    if (site === undefined || upstream === null) return [];
    const port = portIn(upstream[2]) ?? (upstream[1] === 'https' ? 443 : 80);
    return [{ kind: 'caddy', key, port, serves: hostNamesIn(labels.get(site)) }];
  });
}

function virtualHosts(variables: Pairs): ProxyRoute[] {
  const [hosts, port] = [variables.get('VIRTUAL_HOST'), portIn(variables.get('VIRTUAL_PORT'))];
  return hosts ? [{ kind: 'nginx-proxy', key: 'VIRTUAL_HOST', port, serves: hostNamesIn(hosts) }] : [];
}

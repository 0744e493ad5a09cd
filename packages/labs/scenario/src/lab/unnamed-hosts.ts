// The hosts whose names the router's name server does not know.

import type { NodeSpec } from '@netreel/sim';
import type { Scenario } from '@netreel/world';
import type { ScenarioShape } from '../shape.js';

const NAME_OPTION = /--(?:name|hostname|alias|net(?:work)?-alias)[= ]+["']?([\w.-]+)/g;
/** Docker's name server knows no container of the default bridge or of the host's network. */
const USES_DOCKER_NAMES = /--net(?:work)?[= ]+(?!["']?(?:host|bridge|none)\b(?!-))|service +create|network +connect/;
const INDENTED_KEY = /^[ \t]+([\w.-]+):/gm;

/**
 * A name that Docker gives to a container or a service is left to Docker. Otherwise the clients of a stopped container
 * would get the address of the host, where they got an error before hosts had names.
 */
export function withUnnamedHosts(shape: ScenarioShape, scenario: Scenario): Scenario {
  const { 'host-names': areNamed } = shape;
  if (areNamed) return scenario;
  const taken = dockerNames(scenario);
  const marked = (node: NodeSpec): NodeSpec =>
    node.kind === 'host' && (areNamed === false || taken.has(node.name)) ? { ...node, isUnnamed: true } : node;
  return { ...scenario, lab: { ...scenario.lab, nodes: scenario.lab.nodes.map(marked) } };
}

function dockerNames({ steps, meanwhile = [], files = {}, compose }: Scenario): ReadonlySet<string> {
  const lines = [...steps, ...meanwhile].flatMap((step) => (step.kind === 'command' ? [step.command] : []));
  const composeFiles = [...Object.values(files), ...lines].filter((text) => /^services:/m.test(text));
  const found = [
    ...lines.filter((line) => USES_DOCKER_NAMES.test(line)).flatMap((line) => [...line.matchAll(NAME_OPTION)]),
    ...composeFiles.flatMap((text) => [...text.matchAll(INDENTED_KEY)]),
  ];
  const services = (compose?.services ?? []).flatMap((service) => [service, ...service.containers]);
  return new Set(
    [...found.map(([, name]) => name!), ...services.map(({ name }) => name)].map((name) => name.toLowerCase()),
  );
}

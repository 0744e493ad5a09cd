// What the requests of a scenario do to each service, and the step that would do more.

import type { Reach } from '../observe/reach.js';

export interface ServiceCoverage {
  readonly service: string;
  /** The traffic of a service in its host's network is `unknown`. */
  readonly state: 'written' | 'read' | 'not-reached' | 'unknown';
  readonly nextStep?: string;
}

export interface CoveredService {
  readonly name: string;
  /** The service whose network it uses: usually itself, and undefined for that of its host. */
  readonly networkOwner: string | undefined;
  readonly hasVolume: boolean;
  readonly isStandIn: boolean;
  readonly publishedPort: number | undefined;
  /** The services that it talks to or depends on, in either direction. */
  readonly peers: readonly string[];
}

const HOW = 'by init --request, --openapi or --har';

export function coverageOf(
  services: readonly CoveredService[],
  reaches: readonly Pick<Reach, 'reached' | 'written'>[],
  groups: readonly (readonly string[])[] = [],
): ServiceCoverage[] {
  const stateOf = ({ name, networkOwner }: CoveredService): ServiceCoverage['state'] => {
    const isAmong = (names: readonly string[]): boolean => names.some((each) => each === name || each === networkOwner);
    if (reaches.some(({ written }) => isAmong(written))) return 'written';
    if (reaches.some(({ reached }) => isAmong(reached))) return 'read';
    return networkOwner === undefined ? 'unknown' : 'not-reached';
  };
  const reached = services.filter((each) => ['written', 'read'].includes(stateOf(each)));
  return services.map((service) => {
    const state = stateOf(service);
    // What talks to all members of a group, as Sentinel does, acts in a failover and needs no request.
    if (groups.some((members) => members.every((each) => service.peers.includes(each)))) {
      return { service: service.name, state };
    }
    const nextStep =
      state === 'not-reached'
        ? stepToReach(service, reached)
        : state === 'read' && service.hasVolume
          ? `add a request that writes to it, ${HOW}`
          : undefined;
    return { service: service.name, state, ...(nextStep && { nextStep }) };
  });
}

function stepToReach({ peers, publishedPort }: CoveredService, reached: readonly CoveredService[]): string {
  const near = reached.find(({ name }) => peers.includes(name));
  if (near?.isStandIn) {
    return `run the real image of ${near.name}: a stand-in calls no other service`;
  }
  if (near !== undefined) return `add a request that gets to it through ${near.name}, ${HOW}`;
  if (publishedPort !== undefined) return `add a workload that asks its port ${publishedPort}`;
  return `add a request that needs it, ${HOW}`;
}

export const describeCoverage = ({ state }: ServiceCoverage): string =>
  state === 'unknown' ? 'not observed' : state.replace('-', ' ');

/** One line with all services, and one for each step. */
export function coverageLines(coverage: readonly ServiceCoverage[]): string[] {
  const states = coverage.map((each) => `${each.service} ${describeCoverage(each)}`);
  return [`Covered: ${states.join(', ')}`, ...nextStepLines(coverage)];
}

export const nextStepLines = (coverage: readonly ServiceCoverage[]): string[] =>
  coverage.flatMap(({ service, state, nextStep }) =>
    nextStep === undefined ? [] : `${service} is ${state === 'read' ? 'only read' : 'not reached'}: ${nextStep}`,
  );

export const testsWrites = (coverage: readonly ServiceCoverage[]): boolean =>
  coverage.some(({ state }) => state === 'written');

// The steps that give a replay's engine the firewall backend that the real one had at each time.

import type { TimedStep } from './changes.js';
import {
  type Host,
  type Step,
  backendLines,
  backendOf,
  configuredBackendOf,
  isClonedWithNftables,
} from '@netreel/clone';
import type { Outage } from './outages.js';
import type { State } from './stretch.js';

export interface BackendSwitches {
  /** They write daemon.json before an outage, at whose end the simulated engine reads it. */
  readonly beforeOutages: readonly TimedStep[];
  /** They also restart the engine, in the states before which no restart was recorded. */
  readonly restarts: ReadonlyMap<State, readonly Step[]>;
}

export function backendSwitches(states: readonly State[], outages: readonly Outage[]): BackendSwitches {
  const [beforeOutages, restarts] = [[] as TimedStep[], new Map<State, Step[]>()];
  for (const { name } of states.at(-1)!.cluster.hosts) {
    const known = knownBackends(name, states);
    const named = new Set(known.flatMap(({ host }) => [backendOf(host), configuredBackendOf(host) ?? []].flat()));
    if (named.size < 2 || known.some(({ host }) => isBeyondLab(host))) continue;
    for (const [place, { state, host }] of [...known.entries()].slice(1)) {
      const backend = backendOf(host)!;
      const title = `${name} gets the firewall backend ${backend}`;
      const outage = outages.find((each) => each.host === name && each.startedIn === state);
      if (outage !== undefined) {
        const step = { title, [name]: [...backendLines(backend), 'sync'].join('\n') };
        beforeOutages.push({ atMs: outage.steps[0]!.atMs, step });
      } else if (backend !== backendOf(known[place - 1]!.host)) {
        const step = { title, [name]: [...backendLines(backend), 'systemctl restart docker'].join('\n') };
        restarts.set(state, [...(restarts.get(state) ?? []), step]);
      }
    }
  }
  return { beforeOutages, restarts };
}

/** A host's last version, with what decides the backend that its clone starts with. */
export function withFirstBackend(last: Host, states: readonly State[]): Host {
  const hosts = knownBackends(last.name, states).map(({ host }) => host);
  const first = hosts.find(isBeyondLab) ?? hosts[0];
  return first ? { ...last, firewallBackend: backendOf(first), swarmState: first.swarmState } : last;
}

const isBeyondLab = (host: Host): boolean => backendOf(host) === 'nftables' && !isClonedWithNftables(host);

const knownBackends = (name: string, states: readonly State[]): { state: State; host: Host }[] =>
  states.flatMap((state) => {
    const host = state.cluster.hosts.find((each) => each.name === name);
    return host && backendOf(host) ? { state, host } : [];
  });

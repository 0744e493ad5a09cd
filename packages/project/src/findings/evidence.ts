// What several rules look up in a run.

import { type ContainerState, type Observation, gravestLine } from '@netreel/explore';
import type { ServiceSummary } from '@netreel/scenario';
import type { Cell } from '../drill/table.js';
import type { RunFacts } from './finding.js';

export const containersOf = ({ containers }: Observation, service: string): ContainerState[] =>
  containers.filter((each) => each.service === service);

/** Undefined for a service that is not of a Compose project. */
export const settingsOf = ({ plan }: RunFacts, service: string): ServiceSummary['settings'] | undefined =>
  plan.project?.services.find(({ name }) => name === service)?.settings;

/** For each of these containers, the gravest of the lines that are new since the fault. */
export function errorLines({ logs }: Cell, containers: readonly string[]): string[] {
  return containers.flatMap((name) => {
    const line = gravestLine(logs.filter(({ container }) => container === name).map(({ text }) => text));
    return line === undefined ? [] : [`${name} logs: ${line}`];
  });
}

export const errorLinesOf = ({ cell, seen }: RunFacts, service: string): string[] =>
  errorLines(cell, containersOf(seen, service).map(({ name }) => name)).slice(0, 1);

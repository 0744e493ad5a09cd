// What `netreel init` needs to know of a Compose project.

import { readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { type ComposeService, imageOf, isJob } from '@netreel/compose';
import { checked } from '../checked.js';
import { hostNames } from '../expand.js';
import { ScenarioData } from '../position.js';
import { place, unitCount } from './placement.js';
import { composeShape } from './shape.js';
import { type Snapshot, takeSnapshot } from './snapshot.js';

/** One service with at least one container. */
export interface SurveyedService {
  readonly name: string;
  readonly image: string;
  readonly settings: ComposeService;
  /** The host of each container. */
  readonly hosts: readonly string[];
  /** The engine's names of its networks. */
  readonly networks: readonly string[];
  readonly isJob: boolean;
  /** The text of its Dockerfile, if it has one. */
  readonly dockerfile: string | undefined;
}

/** A project, spread over as many hosts as it can use. */
export interface Survey {
  readonly name: string;
  readonly files: readonly string[];
  readonly services: readonly SurveyedService[];
  readonly hostCount: number;
  readonly warnings: readonly string[];
}

const HOSTS_MAX = 12;

/** `key`: the value of the key `compose` in a scenario that lies in `folder`. */
export function surveyProject(key: unknown, folder: string, environment: NodeJS.ProcessEnv): Survey {
  const snapshot = takeSnapshot(checked(new ScenarioData(key), ['compose'], composeShape, key), folder, environment);
  const { project, files, warnings } = snapshot;
  const hostCount = Math.max(1, Math.min(unitCount(snapshot), HOSTS_MAX));
  const services = [...place(snapshot, hostNames(hostCount))].filter(([, hosts]) => hosts.length > 0)
    .map(([name, hosts]): SurveyedService => {
      const settings = project.services[name]!;
      return { name, settings, hosts, image: imageOf(project, name), isJob: isJob(project, name),
        networks: Object.keys(settings.networks ?? {}).map((each) => project.networks[each]!.name),
        dockerfile: dockerfileOf(snapshot, settings) };
    });
  return { name: project.name, files: files.map((file) => basename(file)), services, hostCount, warnings };
}

function dockerfileOf({ used }: Snapshot, { build }: ComposeService): string | undefined {
  const file = used.find(({ place: path, isFile }) => isFile && path === build?.dockerfile);
  return build?.dockerfile_inline ?? (file && readFileSync(file.source, 'utf8'));
}

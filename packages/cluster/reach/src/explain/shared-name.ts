// One name stands for containers of several Compose projects on the client's networks.

import { projectOf } from '../fix/compose.js';
import { type Resident, serviceOf } from '../parties.js';
import type { Target } from '../trace/target.js';
import type { Explanation } from './cause.js';
import { targetFix } from './fixes.js';
import { type Scene, listOf } from './scene.js';

export function sharedNameWarnings(scene: Scene, client: Resident, { host, port }: Target): Explanation[] {
  const networks = new Set(scene.attachments(client).map(({ network }) => network.id));
  const isAsked = (name: string): boolean => name.toLowerCase() === host.toLowerCase();
  const bearers = scene.containers.filter(
    (each) =>
      projectOf(each) !== undefined
      && each.container!.endpoints.some(({ network, names }) => networks.has(network) && names.some(isAsked)),
  );
  const projects = new Set(bearers.map(projectOf));
  if (projects.size < 2) return [];
  const own = bearers.filter((each) => projectOf(each) === projectOf(client));
  const names = listOf(bearers.map(({ name }) => name));
  return [
    {
      id: 'shared-name',
      subject: [host],
      text: `${host} names containers of ${projects.size} projects, ${names}, so a client may get the wrong one`,
      fixes: [
        own.length === 1
          ? targetFix(serviceOf(own[0]!) ?? own[0]!.container!.name, port)
          : { text: 'use an alias that only one project has' },
      ],
    },
  ];
}

import { counted } from '@netreel/text';
import { failedCountOf } from '../facts/requests.js';
import { dataOf } from '../facts/storage.js';
import { hostsOfTasks } from '../facts/tasks.js';
import { CAUTIONS } from '../judge/migration.js';
import type { Rule } from '../judge/rule.js';
import { constraintLines } from './evidence/evidence.js';

export const rule: Rule = {
  id: 'replicas-on-one-node',
  explains: [],
  docs: {
    summary: 'All replicas of a service run on one node, and end together.',
    why:
      'The constraints allow only that node, or the others were away when the tasks were '
      + 'placed. A swarm does not move running tasks to a node that comes back.',
    remedy: 'Let several nodes meet the constraints, then spread the tasks with `docker service update --force`.',
    caution: CAUTIONS.localVolumes,
  },
  match: ({ target, variant, cell, control }) => {
    const failed = failedCountOf(cell.requests);
    const { services = [], nodes = [] } = control.swarm ?? {};
    if (target.kind !== 'node' || !variant.poweredOff || failed === 0 || nodes.length === 1) {
      return [];
    }
    return services.flatMap((service) => {
      const {
        name,
        placement: { constraints },
      } = service;
      const hosts = hostsOfTasks(control, name);
      return hosts.length < 2 || hosts.some((host) => host !== target.name)
        ? []
        : [
            {
              service: name,
              key: 'deploy',
              title: `all replicas of ${name} run on one node`,
              evidence: [
                `its ${hosts.length} tasks ended with ${target.name}; ${counted(failed, 'request')} failed`,
                ...constraintLines(constraints),
              ],
              remedy: `let several nodes meet its constraints, and spread it with \`docker service update --force\``,
              ...(dataOf(service, control).length > 0 && { caution: CAUTIONS.localVolumes }),
            },
          ];
    });
  },
};

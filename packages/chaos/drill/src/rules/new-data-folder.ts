import { composeValue } from '@netreel/text';
import { wantedCountOf } from '../facts/control.js';
import { serviceIn } from '../facts/tasks.js';
import type { JudgedRun } from '../judge/cell.js';
import { CAUTIONS } from '../judge/migration.js';
import type { Remedy, Rule } from '../judge/rule.js';
import { folderChangesOf } from './evidence/data-folders.js';

export const rule: Rule = {
  id: 'new-data-folder',
  explains: ['lost-data', 'harmed-write'],
  supersedes: ['lost-write', 'lost-job'],
  docs: {
    summary: 'A service begins a new data folder, and leaves the old one unused in its volume.',
    why:
      "Some servers name their folder after the host name, as RabbitMQ does. A container's "
      + 'host name is its id by default, so each new container starts without data.',
    remedy: 'Give the service a `hostname`, which the drill tries, or name the folder in its configuration.',
    caution: CAUTIONS.hostname,
  },
  match: (facts) =>
    folderChangesOf(facts).map(({ service, before, after, followsHostname }) => {
      return {
        service,
        title: `${service} begins a new data folder, and leaves its data behind`,
        evidence: [
          `it syncs files in ${after}, and without the fault uses ${before}`,
          ...(followsHostname ? ['that is its host name, which changes with the container'] : []),
        ],
        ...((followsHostname && fixedHostname(facts, service)) || {
          remedy: 'let it use the same folder at every start',
          caution: 'Choose the folder that holds the present data.',
        }),
      };
    }),
};

/**
 * A server may also have its name within its files, so a running system keeps the name instead of renaming the folder.
 * Undefined for replicas of Compose, which would share one name.
 */
function fixedHostname({ control, run }: JudgedRun, service: string): Remedy | undefined {
  const name = service.replaceAll(/[_.]/g, '-');
  const isSingle = wantedCountOf(control, service) === 1;
  const remedyWith = (hostname: string, written = hostname): Remedy => ({
    remedy: `give it \`hostname: ${written}\``,
    override: { service: { hostname } },
    caution: CAUTIONS.hostname,
  });
  if (serviceIn(run, service))
    return isSingle ? remedyWith(name, composeValue(name)) : remedyWith(`${name}-{{.Task.Slot}}`);
  if (!isSingle) return undefined;
  const variable = `FIRST_HOSTNAME_OF_${service.toUpperCase().replaceAll(/\W/g, '_')}`;
  return { ...remedyWith(`\${${variable}:-${name}}`), migration: { kind: 'hostname', service, variable } };
}

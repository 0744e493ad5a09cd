import { wantedCountOf } from '../facts/control.js';
import { serviceIn } from '../facts/tasks.js';
import { folderChangesOf } from '../judge/data-folders.js';
import type { Rule } from '../judge/rule.js';

export const rule: Rule = {
  id: 'new-data-folder',
  explains: ['lost-data', 'harmed-write'],
  supersedes: ['lost-write', 'lost-job'],
  docs: {
    summary: 'A service begins a new data folder, and leaves the old one unused in its volume.',
    why:
      "Some servers name their folder after the host name, as RabbitMQ does. A container's "
      + 'host name is its id by default, so each new container starts without data.',
    remedy:
      'Give the service a `hostname`, which the drill tries, or name the folder in its '
      + 'configuration. To keep the present data, use the present name.',
  },
  match: (facts) =>
    folderChangesOf(facts).map(({ service, before, after, followsHostname }) => {
      const name = service.replaceAll(/[_.]/g, '-');
      const isSingle = wantedCountOf(facts.control, service) === 1;
      const hostname = isSingle ? name : serviceIn(facts.run, service) && `${name}-{{.Task.Slot}}`;
      return {
        service,
        title: `${service} begins a new data folder, and leaves its data behind`,
        evidence: [
          `it syncs files in ${after}, and without the fault uses ${before}`,
          ...(followsHostname ? ['that is its host name, which changes with the container'] : []),
        ],
        ...(followsHostname && hostname
          ? { remedy: `give it \`hostname: ${hostname}\``, override: { service: { hostname } } }
          : { remedy: 'let it use the same folder at every start' }),
      };
    }),
};

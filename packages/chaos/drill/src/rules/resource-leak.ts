import { growthLines, plotOf } from '../judge/growth-words.js';
import { type Growth, growthsOf } from '../judge/growth.js';
import type { Match, Rule } from '../judge/rule.js';
import { OUTAGE } from '../judge/symptom.js';
import { errorLines } from './evidence/evidence.js';

const REMEDIES = {
  connections: 'create one client or pool at the start and share it, or close each connection, also after an error',
  descriptors: 'close each file, stream and socket after its use, also after an error',
  processes: 'end each child process when its work is done, or keep a fixed number of them',
  threads: 'create one pool of threads at the start and share it, or shut each one down after its use',
} as const;

const isLeak = ({ series }: Growth): boolean => series.resource in REMEDIES;

export const rule: Rule = {
  id: 'resource-leak',
  explains: ['growth', ...OUTAGE],
  supersedes: ['dead-consumer'],
  needsSoak: true,
  docs: {
    summary: 'A service holds ever more connections, descriptors, processes or threads.',
    why:
      'It opens something for each request or on a timer, and never closes it. Tests and short drills pass, and '
      + 'after hours or days the service meets a limit. A leak of connections also locks all other clients out of '
      + 'their server. [A soak](docs/drills/soak.md) finds it.',
    remedy:
      'Create clients, pools and loggers once, at the start, and close all else also after an error. A higher limit '
      + 'only delays the outage. If the growth has a bound that the soak did not reach, accept the finding.',
  },
  match: (facts) =>
    growthsOf(facts)
      .growths.filter(isLeak)
      .map((growth): Match => {
        const { run, cell, loaded } = facts;
        const { series, breakdown, isFailure } = growth;
        const { service, resource, subject, server } = series;
        const containers = run.containers.filter((each) => [service, server].includes(each.service));
        const errors = breakdown
          ? errorLines(
              cell,
              containers.map(({ name }) => name),
            )
          : [];
        return {
          service,
          ...(server !== undefined && { peer: server }),
          title: `${service} leaks ${resource === 'connections' ? `connections ${subject}` : resource}`,
          evidence: [...growthLines(run, growth, loaded), ...detailLines(growth), ...errors],
          plot: plotOf(run, series),
          remedy: REMEDIES[resource as keyof typeof REMEDIES],
          ...(!isFailure && { isRisk: true }),
        };
      }),
};

function detailLines({ series: { resource, detail } }: Growth): string[] {
  if (resource === 'descriptors') return detail!.startsWith('/') ? [`one of them is ${detail}`] : [];
  if (resource !== 'connections') return [`most belong to ${detail}`];
  return detail === 'ESTABLISHED' ? [] : [`most are in the state ${detail}: the other end has closed them`];
}

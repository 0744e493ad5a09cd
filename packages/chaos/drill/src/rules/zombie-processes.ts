import { growthLines, plotOf } from '../judge/growth-words.js';
import { growthsOf } from '../judge/growth.js';
import type { Rule } from '../judge/rule.js';
import { OUTAGE } from '../judge/symptom.js';

export const rule: Rule = {
  id: 'zombie-processes',
  explains: ['growth', ...OUTAGE],
  needsSoak: true,
  docs: {
    summary: 'Processes that have ended pile up in a container, since nothing waits for them.',
    why:
      "A container's first process inherits every process whose parent has ended, such as the helper of a health "
      + 'check. Most servers never wait for those, so each keeps its process id until no new process can start. '
      + '[A soak](docs/drills/soak.md) finds it.',
    remedy:
      "Set `init: true`, which the drill tries. Docker's own init then waits for them. It does not help against the "
      + 'children of a program that still runs: that program has to wait for them.',
  },
  match: (facts) =>
    growthsOf(facts)
      .growths.filter(({ series }) => series.resource === 'zombies')
      .map((growth) => {
        const { service, detail } = growth.series;
        return {
          service,
          key: 'init',
          title: `zombie processes pile up in ${service}`,
          evidence: [...growthLines(facts.run, growth, facts.loaded), `most have run ${detail}`],
          plot: plotOf(facts.run, growth.series),
          remedy: 'give it `init: true`',
          override: { service: { init: true }, otherwise: 'let the program that starts them wait for their end' },
          ...(!growth.isFailure && { isRisk: true }),
        };
      }),
};

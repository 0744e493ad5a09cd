import { runningOf } from '../facts/control.js';
import { servicesOf } from '../facts/subject.js';
import { growthLines, plotOf, riseWords } from '../judge/growth-words.js';
import { growthsOf } from '../judge/growth.js';
import type { Rule } from '../judge/rule.js';

/** The driver is named, since some others refuse these options. */
const ROTATION = { logging: { driver: 'json-file', options: { 'max-size': '10m', 'max-file': '3' } } };

export const rule: Rule = {
  id: 'unrotated-logs',
  explains: [],
  needsSoak: true,
  docs: {
    summary: "The containers' logs grow until the disk is full.",
    why:
      "Docker's default log driver keeps all output of a container. On a full disk, databases refuse writes and may "
      + 'not start again. [A soak](docs/drills/soak.md) reports this once for all services, under the name `project`.',
    remedy:
      'Give each service `logging` with `max-size`, which the drill tries, or the driver `local`. If your hosts '
      + 'rotate logs by their daemon.json, copy its `log-driver` and `log-opts` to the key `daemon` of your scenario.',
    caution: 'The setting applies only to new containers, and the old ones take their logs with them.',
  },
  match(facts) {
    const { run, control, target, plan } = facts;
    if (run.growth === undefined) return [];
    const all = growthsOf({ ...facts, target: { ...target, containers: runningOf(control) } }).growths.filter(
      ({ series }) => series.resource === 'logs',
    );
    const logs = all.filter((each) => each === all.find(({ series }) => series.service === each.series.service));
    const services = logs.map(({ series }) => series.service);
    if (!servicesOf(target).some((service) => services.includes(service))) return [];
    const [worst, ...others] = logs;
    const [course, ...rest] = growthLines(run, worst!, facts.loaded);
    const declared = services.filter((service) => plan.services.some(({ name }) => name === service));
    return [
      {
        service: 'project',
        title: `the logs of ${services.join(', ')} are never rotated`,
        evidence: [
          `${services[0]}: ${course}`,
          ...rest,
          ...others.map((each) => `${each.series.service}: ${riseWords(each)}`),
        ],
        plot: plotOf(run, worst!.series),
        remedy:
          'give each `logging: { driver: json-file, options: { max-size: 10m, max-file: "3" } }`. If your '
          + "daemon.json rotates logs already, copy that setting to the scenario's key `daemon`",
        ...(declared.length > 0 && {
          override: { service: {}, services: Object.fromEntries(declared.map((name) => [name, ROTATION])) },
        }),
      },
    ];
  },
};

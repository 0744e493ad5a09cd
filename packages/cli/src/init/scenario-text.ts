// The text of the scenario that `netreel init` writes.

import type { Survey } from '@netreel/scenario';
import { stringify } from 'yaml';
import { CLIENT, type Requests, type Senders, urlOf } from './requests.js';
import type { Setting } from './trial.js';

const LASTING = '30s';

/** A value on one line. */
const flow = (value: unknown): string =>
  stringify(value, { collectionStyle: 'flow', lineWidth: 0, version: '1.1', blockQuote: false }).trimEnd();
const stepLine = (step: Record<string, string>): string => stringify(step, { lineWidth: 0 }).trimEnd();

/** `setting.compose` is a mapping without placement. */
export function scenarioText(survey: Survey, setting: Setting, senders: Senders, requests: readonly Requests[]):
  string {
  const placement = survey.services.map(({ name, hosts }) =>
    `    ${flow(name)}: ${flow(new Set(hosts).size === 1 ? hosts[0] : hosts)}`);
  const asked = requests.length > 0;
  return `${[
    '# netreel run netreel.yaml        runs the project without faults',
    '# netreel drill                   tries each service against each fault',
    '# netreel explore netreel.yaml    searches combinations of faults',
    `name: ${flow(setting.name)}`,
    `engine: ${setting.engine}`,
    `images: ${flow(setting.images)}${setting.images === 'real' ? '' : '   # real: each service runs its own image'}`,
    `hosts: ${senders.hostCount}`,
    'compose:',
    ...Object.entries(setting.compose as object).map(([key, value]) => `  ${key}: ${flow(value)}`),
    '  placement:   # a power loss hits all services of a host; those that share a volume need the same one',
    ...placement,
    ...asked ? ['', 'templates:', '  answers:', ...requests.flatMap(answerStep(senders))] : [],
    '',
    'steps:',
    ...senders.setUp().map((step) => `  - ${stepLine(step)}`),
    ...asked ? ['  - use: answers', '  # Steady requests. They show most if their paths use the other services.']
      : ['  # No port was found to send requests to, and netreel drill needs some, such as:',
        '  # - workload: { name: web, from: router, to: "http://host1:8080/", rate: 5/s, for: 30s }'],
    ...requests.map(({ name, endpoint, path, rate }) => `  - workload: ${flow({ name,
      from: endpoint.network === undefined ? 'router' : CLIENT, to: urlOf(endpoint, path), rate, for: LASTING })}`),
    `  - wait: ${LASTING}`,
    ...asked ? ['  - use: answers'] : [],
    '  # Your own test goes here. It must exit with 0 after every fault.',
    `  # - ${testExample(survey, requests)}`,
  ].join('\n')}\n`;
}

const answerStep = (senders: Senders) => ({ endpoint, path }: Requests): readonly string[] => [
  `    - ${stepLine(senders.step(endpoint, path === undefined ? `nc -z -w 5 ${endpoint.host} ${endpoint.port}`
    : `curl -fsS -m 5 -o /dev/null ${urlOf(endpoint, path)}`))}`,
  '      within: 1m'];

function testExample({ services }: Survey, requests: readonly Requests[]): string {
  const running = services.filter(({ isJob }) => !isJob);
  const { name, hosts } = running.find(({ settings }) => settings.build !== undefined)
    ?? running.find((each) => each.name === requests[0]?.endpoint.service) ?? services[0]!;
  return `${hosts[0]}: docker compose exec ${name} ./run-tests`;
}

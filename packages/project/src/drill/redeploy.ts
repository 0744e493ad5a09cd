// What `docker compose up` does after a service's image has changed: it stops, removes and creates it anew.

import { shellWord } from '@netreel/lab';
import { SIMULATED_PREFIX } from '@netreel/sim';
import { type Subject, type Variant, hostsOf, longestGraceNs, servicesOf } from './subject.js';

/** Stands for any other container that starts in the meantime, such as a job or a second redeployed service. */
const PLACEHOLDER = 'netreel-placeholder';

/** `moves`: the service's address is taken while it is down. */
export function redeployVariant(subject: Subject, moves: boolean): Variant {
  const { target } = subject;
  return { name: moves ? 'moved' : '', lastingNs: 0,
    action: `${target.name} is stopped, removed and created anew${moves ? ', at another address' : ''}`,
    graceNs: longestGraceNs(target),
    steps: hostsOf(target).map((host) => ({ afterNs: 0, step: { [host]: commandOf(subject, moves) } })) };
}

function commandOf({ target, plan }: Subject, moves: boolean): string {
  const [service] = servicesOf(target) as [string];
  const others = plan.project?.services ?? [];
  const sidecars = others.filter(({ settings }) => settings.network_mode === `service:${service}`);
  const followers = others.filter((each) => each.settings.depends_on?.[service]?.restart && !sidecars.includes(each));
  const compose = (verb: string, services: readonly { readonly name: string }[]): string[] =>
    (services.length === 0 ? [] : [`docker compose ${verb} ${services.map(({ name }) => shellWord(name)).join(' ')}`]);
  const replaced = [{ name: service }, ...sidecars];
  const recreate = compose('up -d --no-deps --force-recreate', replaced);
  const [first, ...more] = target.containers[0]!.networks.filter(({ fixedAddress }) => fixedAddress === '')
    .map(({ name }) => shellWord(name));
  const lines = !moves ? recreate : [
    `docker create -i --name ${PLACEHOLDER} --network ${first} ${SIMULATED_PREFIX}busybox`,
    ...more.map((network) => `docker network connect ${network} ${PLACEHOLDER}`),
    ...compose('stop', replaced), `docker start ${PLACEHOLDER}`, ...recreate, `docker rm -f ${PLACEHOLDER}`,
  ];
  return [...compose('stop', followers), ...lines, ...compose('start', followers)].join(' && ');
}

import { computed } from '@preact/signals';
import type { RecordedWorkload, Station } from '@netreel/console';
import { placeName } from '../data/run-history.js';
import { hosts, nameOf, run, selected } from './state.js';
import { t } from '../words/words.js';

/** The selected container as docker knows it: a place of a service is filled by a task with a longer name. */
export const containerName = computed(() => {
  const chosen = selected.value;
  const host = chosen === undefined || chosen.container === '' ? undefined : hosts.value.get(chosen.node);
  return [...(host?.networks.flatMap(({ endpoints }) => endpoints) ?? []), ...(host?.apart ?? [])].find(
    ({ container }) => placeName(container) === chosen!.container,
  )?.container;
});

/** `web → db`; one name for a packet that was lost where it was sent. */
export const routeName = (from: Station, to: Station): string =>
  from.join('/') === to.join('/') ? stationName(from) : `${stationName(from)} → ${stationName(to)}`;

/** A sender or receiver of packets. The balancers of a network go by that network's name. */
export function stationName([node, name]: Station): string {
  if (name === '') return nameOf(node);
  const { networks = [] } = hosts.peek().get(node) ?? {};
  const isBalancer =
    networks.some((network) => network.name === name && network.services.length > 0)
    && !networks.some(({ endpoints }) => endpoints.some(({ container }) => container === name));
  return isBalancer ? `${name} ${t('balancer')}` : placeName(name);
}

/** A history does not name its workloads. The outcome of a finished run does, beside the same figures. */
export function workloadName({ figures, node, container }: RecordedWorkload): string {
  const same = run.value!.workloadFigures?.filter(
    (each) => JSON.stringify({ ...each, name: '' }) === JSON.stringify(figures),
  );
  return `${same?.length === 1 ? same[0]!.name : t('workload')} (${container || nameOf(node)})`;
}

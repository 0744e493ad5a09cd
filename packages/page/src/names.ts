import { computed } from '@preact/signals';
import { placeName } from './run-history.js';
import { hosts, selected } from './state.js';

/** The selected container as docker knows it: a place of a service is filled by a task with a longer name. */
export const containerName = computed(() => {
  const chosen = selected.value;
  const host = chosen === undefined || chosen.container === '' ? undefined : hosts.value.get(chosen.node);
  return [...host?.networks.flatMap(({ endpoints }) => endpoints) ?? [], ...host?.apart ?? []]
    .find(({ container }) => placeName(container) === chosen!.container)?.container;
});

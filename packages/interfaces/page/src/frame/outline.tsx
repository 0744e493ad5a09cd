// The picture as a list: what a screen reader reads, and what a keyboard walks through.

import { computed } from '@preact/signals';
import { faultsByHost } from '../view/faults.js';
import type { HostView } from '../data/host-history.js';
import { byName, hostsInOrder } from '../map/layout.js';
import { allOccupants } from '../data/occupants.js';
import { serviceOf } from '../data/run-history.js';
import { hosts, run, search, selected, showsInner } from '../view/state.js';
import { t } from '../words/words.js';
import { CallList } from './call-list.js';
import { walk } from './keys.js';

/** With more hosts only the selected one shows its containers. */
const OPEN_MOST = 12;
/** Further hosts are found by the filter. */
const LISTED_MAX = 100;

const nodes = computed(() => run.value?.nodes ?? []);
const order = computed(() => hostsInOrder(nodes.value));

const matches = (host: HostView, wanted: string): boolean =>
  host.name.includes(wanted) || [...allOccupants(host).keys()].some((name) => name.includes(wanted));

export function Outline() {
  const [shown, wanted, chosen] = [hosts.value, search.value.trim(), selected.value?.node];
  const found = order.value.filter(({ node }) => shown.has(node) && matches(shown.get(node)!, wanted));
  const listed = found.filter(({ node }, place) => place < LISTED_MAX || node === chosen);
  const stop = (listed.find(({ node }) => node === chosen) ?? listed[0])?.node;
  return (
    <nav class="outline" aria-label={t('outline')} onKeyDown={walk}>
      <input
        type="search"
        placeholder={t('filter')}
        aria-label={t('filter')}
        value={search.value}
        onInput={(event) => {
          search.value = event.currentTarget.value;
        }}
      />
      <ul>
        {listed.map(({ node }) => (
          <HostEntry
            key={node}
            node={node}
            host={shown.get(node)!}
            isMany={order.value.length > OPEN_MOST}
            isStop={node === stop}
          />
        ))}
        {found.length > listed.length && (
          <li class="hint">
            + {found.length - listed.length}. {t('useFilter')}
          </li>
        )}
      </ul>
      <label>
        <input
          type="checkbox"
          checked={showsInner.value}
          onChange={(event) => {
            showsInner.value = event.currentTarget.checked;
          }}
        />{' '}
        {t('inner')}
      </label>
      <CallList />
    </nav>
  );
}

interface HostEntryProps {
  readonly node: number;
  readonly host: HostView;
  readonly isMany: boolean;
  /** The Tab key stops at it, and the arrow keys reach the others. */
  readonly isStop: boolean;
}

function HostEntry({ node, host, isMany, isStop }: HostEntryProps) {
  const wanted = search.value.trim();
  const guests = allOccupants(host);
  const shown = [...guests]
    .filter(([name]) => host.name.includes(wanted) || name.includes(wanted))
    .sort(([one], [other]) => byName.compare(one, other));
  const isHere = selected.value?.node === node;
  const hasChosenGuest = isHere && shown.some(([name]) => name === selected.value!.container);
  const isOpen = !isMany || isHere || wanted !== '';
  const light = !host.hasPower
    ? 'bad'
    : faultsByHost.value.has(host.name) || faultsByHost.value.has('')
      ? 'warn'
      : 'good';
  return (
    <li>
      <button
        class="host"
        tabIndex={isStop && !hasChosenGuest ? 0 : -1}
        aria-current={isHere && selected.value?.container === ''}
        aria-expanded={isOpen}
        onClick={() => {
          selected.value = { node, container: '' };
        }}
      >
        <i class={light} />
        {host.name}
        {light !== 'good' && <span class="unseen">{t('faults')}</span>}
        <small>{[...guests.keys()].filter((name) => serviceOf(name) === undefined).length}</small>
      </button>
      {isOpen && (
        <ul>
          {shown.map(([name, { status, isReal }]) => (
            <li key={name}>
              <button
                tabIndex={isHere && selected.value?.container === name ? 0 : -1}
                aria-current={isHere && selected.value?.container === name}
                onClick={() => {
                  selected.value = { node, container: name };
                }}
              >
                <span title={name}>{name}</span>
                <small>{status !== 'running' ? status : isReal === true ? t('real') : ''}</small>
              </button>
            </li>
          ))}
        </ul>
      )}
    </li>
  );
}

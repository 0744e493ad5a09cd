// The address holds the view: run, moment, selection, tab, trace and comparison. A change of the moment alone replaces
// the browser's entry, so that Back undoes the other choices.

import { batch, computed, effect } from '@preact/signals';
import { latest } from '../data/latest.js';
import * as ends from '../trace/ends.js';
import { type Word, typed } from '../words/words.js';
import {
  at,
  compareWith,
  compared,
  follow,
  following,
  go,
  isOpening,
  nameOf,
  open,
  otherName,
  panel,
  playing,
  run,
  runName,
  runs,
  selected,
  selectedPart,
} from './state.js';

/** Browsers refuse an address that changes several times a second. */
const MOMENT_EVERY_MS = 350;

const choices = computed(() => {
  const [chosen, part] = [selected.value, selectedPart.value];
  const all = {
    run: runName.value,
    host: chosen && nameOf(chosen.node),
    container: chosen?.container || undefined,
    edge: part?.edge,
    vertex: part?.vertex,
    tab: panel.value,
    from: ends.from.value || undefined,
    target: ends.target.value || undefined,
    compare: otherName.value,
    since: compared.value === undefined ? undefined : typed(compared.value),
  };
  const given = Object.entries(all).flatMap(([name, value]) => (value === undefined ? [] : [[name, String(value)]]));
  return new URLSearchParams(given).toString();
});

/** Without a moment, a live lab is followed. */
export const viewQuery = (): string => `?${choices.value}${following.value ? '' : `&at=${typed(at.value)}`}`;

/** The choices of the browser's current entry; undefined until those of its address are shown. */
let written: string | undefined;

/** Shows the view of the address, and keeps both in step from now on. The runs must be listed. */
export function followAddress(tabs: readonly Word[]): void {
  const writeMoment = latest(async () => write(), MOMENT_EVERY_MS);
  showAddress(tabs);
  addEventListener('popstate', () => showAddress(tabs));
  effect(() => {
    void [choices.value, isOpening.value];
    // One gesture may set several signals.
    queueMicrotask(write);
  });
  effect(() => {
    void [following.value, at.value];
    queueMicrotask(writeMoment);
  });
}

function write(): void {
  if (isOpening.value || runName.value === undefined) return;
  if (written !== undefined && written !== choices.value) history.pushState(null, '', viewQuery());
  else if (viewQuery() !== location.search) history.replaceState(null, '', viewQuery());
  written = choices.value;
}

function showAddress(tabs: readonly Word[]): void {
  const query = new URLSearchParams(location.search);
  const name = query.get('run') ?? runs.value.live[0]?.run ?? runs.value.runs.at(-1)?.run;
  const moment = momentIn(query.get('at'));
  const showRest = (): void => {
    showChoices(query, tabs);
    written = choices.value;
  };
  written = undefined;
  if (name === undefined) panel.value = 'findings';
  else if (name !== runName.value || isOpening.value) open(name, moment, showRest);
  else {
    playing.value = false;
    if (moment !== undefined) go(moment);
    else if (run.value!.isLive) follow();
    showRest();
  }
}

function showChoices(query: URLSearchParams, tabs: readonly Word[]): void {
  const { nodes } = run.value!;
  const node = nodes.findIndex(({ name, kind }) => kind === 'host' && name === query.get('host'));
  const baseline = query.get('compare') ?? momentIn(query.get('since'));
  batch(() => {
    selected.value = node < 0 ? undefined : { node, container: query.get('container') ?? '' };
    panel.value = tabs.find((tab) => tab === query.get('tab')) ?? panel.value;
    ends.from.value = query.get('from') ?? '';
    ends.target.value = ends.draft.value = query.get('target') ?? '';
    if (baseline !== (otherName.value ?? compared.value)) compareWith(baseline);
  });
  const part = (['edge', 'vertex'] as const).find((name) => query.has(name));
  selectedPart.value = part && { [part]: Number(query.get(part)) };
}

function momentIn(text: string | null): number | undefined {
  const moment = Math.round(parseFloat(text ?? '') * 1e9);
  return moment >= 0 ? moment : undefined;
}

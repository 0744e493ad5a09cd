// The calls between services that have ended in the last second.

import { computed, effect, signal, untracked } from '@preact/signals';
import type { Calls } from '@netreel/console';
import type { CallEdge } from '@netreel/views';
import { writeQuantity } from '@netreel/views/browser';
import { askOf } from '../data/backend.js';
import { latest } from '../data/latest.js';
import { t } from '../words/words.js';
import { at, run, runName } from './state.js';

const SPAN_NS = 1_000_000_000;
const ASK_EVERY_MS = 200;
const RETRY_MS = 300;
const UNKNOWN: Calls = { edges: null, trouble: '' };

/** The map then shows them in place of packets. The run is executed again for them. */
export const showsCalls = signal(false);
const answer = signal<Calls & { readonly run?: string }>(UNKNOWN);
export const calls = computed<Calls>(() =>
  showsCalls.value && answer.value.run === runName.value ? answer.value : UNKNOWN,
);

export function edgeFigures({ callsPerSecond, failedShare, p99Seconds }: CallEdge): string {
  return [
    writeQuantity(callsPerSecond, '1/s'),
    ...(failedShare > 0 ? [`${writeQuantity(100 * failedShare, '%')} ${t('failedCalls')}`] : []),
    ...(p99Seconds === undefined ? [] : [`p99 ${writeQuantity(p99Seconds, 's')}`]),
  ].join(', ');
}

/** Keeps `calls` current until the returned function is called. */
export function followCalls(): () => void {
  let retry: ReturnType<typeof setTimeout> | undefined;
  const askCalls = latest(async () => {
    clearTimeout(retry);
    const [name, to] = [runName.value, Math.round(at.value)];
    if (name === undefined || !showsCalls.value) return;
    const found = await askOf<Calls>(name, 'calls', { from: Math.max(0, to - SPAN_NS), to }).catch(
      ({ message }: Error): Calls => ({ edges: null, trouble: message }),
    );
    answer.value = { ...found, run: name };
    if (found.edges === null && found.trouble === '') retry = setTimeout(askCalls, RETRY_MS);
  }, ASK_EVERY_MS);
  return effect(() => {
    void [at.value, run.value, showsCalls.value];
    untracked(askCalls);
  });
}

// Traces a connection at the shown moment: the form, and the answer that it keeps current.

import { computed, effect, useComputed, useSignalEffect } from '@preact/signals';
import { useEffect } from 'preact/hooks';
import type { Printed, Trace } from '@netreel/console';
import { askOf } from '../data/backend.js';
import { byName } from '../map/layout.js';
import { placeName } from '../data/run-history.js';
import { at, following, hosts, playing, runName, tracedWays } from '../view/state.js';
import { draft, from, target } from './ends.js';
import { TraceAnswer } from './trace-answer.js';
import { type Way, waysOf } from './traced-path.js';
import { useAnswer } from '../data/use-answer.js';
import { t } from '../words/words.js';

/** A running container, or a host with an empty `container`. */
interface Party {
  /** As `netreel trace` takes it. */
  readonly name: string;
  readonly host: string;
  readonly container: string;
}

const parties = computed((): readonly Party[] => {
  const views = [...hosts.value.values()];
  const containers = views.flatMap(({ name: host, networks, apart }) => {
    const running = [...networks.flatMap(({ endpoints }) => endpoints), ...apart].filter(
      ({ status }) => status === 'running',
    );
    return [...new Set(running.map(({ container }) => container))].map((container) => ({ host, container }));
  });
  const machines = views.map(({ name }) => ({ name, host: name, container: '' }));
  const uses = new Map(machines.map(({ name }) => [name, 1]));
  for (const { container } of containers) uses.set(container, 1 + (uses.get(container) ?? 0));
  const named = containers.map(({ host, container }) => ({
    name: uses.get(container) === 1 ? placeName(container) : `${host}/${container}`,
    host,
    container,
  }));
  return [named, machines].flatMap((list) => list.sort((one, other) => byName.compare(one.name, other.name)));
});

const question = () => ({ from: from.value, target: target.value, at: Math.round(at.value) });
const isAsked = computed(() => from.value !== '' && target.value !== '');

/** A dragged timeline must rest this long before its moment is traced. */
const REST_MS = 150;

type Question = ReturnType<typeof question>;

/** While the moment moves by itself every answer is late, so the last one stays and names its own moment. */
function isWanted(asked: Question, run: string): boolean {
  const now = question();
  const isTimely = asked.at === now.at || playing.value || following.value;
  return isTimely && run === runName.value && asked.from === now.from && asked.target === now.target;
}

/** Gives undefined, and ends the server's work, as soon as the answer is no longer wanted. */
async function askWhileWanted(asked: Question, run: string): Promise<Trace | Error | undefined> {
  const request = new AbortController();
  const stopWatching = effect(() => {
    if (!isWanted(asked, run)) request.abort();
  });
  await new Promise((resolve) => {
    setTimeout(resolve, REST_MS);
  });
  const result = await askOf<Trace>(run, 'trace', asked, undefined, request.signal).catch((error: Error) => error);
  stopWatching();
  return request.signal.aborted ? undefined : result;
}

export function TracePanel() {
  const answer = useAnswer(
    () => (isAsked.value ? question() : undefined),
    async (asked, run) => ({ asked, run, result: await askWhileWanted(asked, run) }),
  );
  const current = useComputed(() => {
    if (answer.value === undefined || answer.value instanceof Error) return undefined;
    const { asked, run, result } = answer.value;
    return isWanted(asked, run) ? result : undefined;
  });
  useSignalEffect(() => {
    tracedWays.value = isAsked.value ? waysIn(current.value) : undefined;
  });
  useEffect(
    () => () => {
      tracedWays.value = undefined;
    },
    [],
  );
  const result = current.value;
  return (
    <section aria-label={t('trace')}>
      <Form />
      {result === undefined || result instanceof Error ? (
        <p class="hint">{result?.message ?? t(isAsked.value ? 'probing' : 'chooseEnds')}</p>
      ) : (
        <TraceAnswer trace={result} />
      )}
    </section>
  );
}

function waysIn(trace: Trace | Error | undefined): readonly Way[] {
  if (trace === undefined || trace instanceof Error) return [];
  const { host = '', container = '' } = parties.value.find(({ name }) => name === from.value) ?? {};
  const sender = { host, container, kind: 'veth' };
  // A name that does not resolve ends the connection in the sender.
  if (trace.path.length === 0) return [{ devices: [sender], ending: trace.cause?.id ?? '' }];
  return trace.path.flatMap((branch) => waysOf(sender, branch));
}

function Form() {
  const senders = new Set(['', ...parties.value.map(({ name }) => name), from.value]);
  const containers = parties.value.filter(({ container }) => container !== '');
  return (
    <form
      class="tools"
      onSubmit={(event) => {
        event.preventDefault();
        target.value = draft.value.trim();
      }}
    >
      <select
        aria-label={t('sender')}
        value={from.value}
        onChange={(event) => {
          from.value = event.currentTarget.value;
        }}
      >
        {[...senders].map((name) => (
          <option key={name} value={name}>
            {name || t('sender')}
          </option>
        ))}
      </select>
      →
      <select
        aria-label={t('targetContainer')}
        value=""
        onChange={({ currentTarget }) => {
          const party = containers.find(({ name }) => name === currentTarget.value);
          currentTarget.value = '';
          if (party !== undefined) void chooseTarget(party);
        }}
      >
        <option value="">{t('targetContainer')}</option>
        {containers.map(({ name }) => (
          <option key={name}>{name}</option>
        ))}
      </select>
      <input
        type="search"
        aria-label={t('target')}
        placeholder="db:5432"
        value={draft.value}
        onInput={(event) => {
          draft.value = event.currentTarget.value;
        }}
      />
      <button class="chip">{t('trace')}</button>
    </form>
  );
}

/** A container without a listening port is pinged. */
async function chooseTarget({ host, container }: Party): Promise<void> {
  draft.value = container;
  const query = { at: Math.round(at.value), host, container, name: 'sockets' };
  const { text } = await askOf<Printed>(runName.value!, 'table', query).catch(() => ({ text: '' }));
  if (draft.value === container) target.value = draft.value = container + listeningPort(text);
}

/** `:80` or `:53/udp` from the output of `ss -tuna`. Docker's DNS server listens on 127.0.0.11 in every container. */
function listeningPort(sockets: string): string {
  const found = [...sockets.matchAll(/^(tcp|udp)\s+(?:LISTEN|UNCONN)\s+\d+\s+\d+\s+(?!127\.0\.0\.11:)\S+:(\d+)/gm)];
  const [, protocol, port] = found.find(([, each]) => each === 'tcp') ?? found[0] ?? [];
  return port === undefined ? '' : `:${port}${protocol === 'udp' ? '/udp' : ''}`;
}

// What has changed between two recorded states, in a user's words, and whose connections that can concern.

import { isDeepStrictEqual } from 'node:util';
import {
  type Cluster,
  type Container,
  type Host,
  STOP_CODES,
  type Service,
  backendOf,
  bridgeOf,
  bridgesOf,
  byId,
  exitText,
  isUp,
  labelOf,
  latestExit,
} from '@netreel/clone';
import { listOf } from '@netreel/reach';
import { changesOf } from '../record/changes.js';
import type { State } from '../record/stretch.js';
import { namesAndAddresses as endsOf, settingChanges } from './setting-differences.js';
import { swarmChanges } from './swarm-differences.js';
import { type Sentence, socketChanges, tableChanges } from './table-differences.js';

export interface Difference {
  /** Empty if nothing has changed that a user would name. */
  readonly text: string;
  /** The names and addresses of all that it concerns; undefined if it may concern any connection. */
  readonly ends: ReadonlySet<string> | undefined;
  /** The names and addresses that each sentence is about. */
  readonly sentences: readonly Sentence[];
}

const SENTENCES_SHOWN = 3;
/** Compose creates a container under such a name, until it has removed the one that it replaces. */
const INTERIM_NAME = /^[\da-f]{12}_/;

/** The one that leads to each state. */
export const differencesOf = (states: readonly State[]): Difference[] =>
  settingChanges(states).map((settings, place) =>
    differenceOf(states[Math.max(0, place - 1)]!, states[place]!, settings),
  );

function differenceOf(earlier: State, later: State, settings: readonly Sentence[]): Difference {
  const isSameSight = earlier.hasInsides === later.hasInsides;
  const comparable = ({ cluster }: State): Cluster => (isSameSight ? cluster : withoutInsides(cluster));
  const [before, after] = [comparable(earlier), comparable(later)];
  const ofDocker = [...containerChanges(before, after), ...serviceChanges(before, after)];
  const networks = changesOf(before.networks, after.networks);
  const dockers = new Set([
    ...ofDocker.flatMap(({ ends = [] }) => ends),
    ...[...networks.added, ...networks.removed].map(bridgeOf),
  ]);
  const sentences = [
    ...settings,
    ...changesOf(before.hosts, after.hosts).kept.flatMap(([old, now]) =>
      hostChanges(old, now, dockers, bridgesOf(after, now.name)).map((each) => ({
        ...each,
        text: each.text && `${now.name}: ${each.text}`,
      })),
    ),
    ...swarmChanges(before, after),
    ...ofDocker,
    ...insideChanges(before, after),
    ...networks.added.map(({ name }) => ({ text: `the network ${name} was created` })),
    ...networks.removed.map(({ name }) => ({ text: `the network ${name} was removed` })),
    ...(isSameSight
      ? []
      : [{ text: `the sockets of containers are ${later.hasInsides ? 'now' : 'no longer'} recorded` }]),
  ] as Sentence[];
  const isLocal = sentences.every(({ ends }) => ends !== undefined);
  return {
    text: textOf(sentences),
    sentences,
    ends: isLocal ? new Set(sentences.flatMap(({ ends }) => ends!)) : undefined,
  };
}

const withoutInsides = (cluster: Cluster): Cluster => ({
  ...cluster,
  containers: cluster.containers.map((each) => ({ ...each, listeners: undefined })),
  services: cluster.services.map((each) => ({ ...each, listeners: undefined })),
  namespaces: [],
});

export function textOf(sentences: readonly Sentence[]): string {
  const texts = [...new Set(sentences.map(({ text }) => text).filter(Boolean))];
  const more = texts.length - SENTENCES_SHOWN;
  return [...texts.slice(0, SENTENCES_SHOWN), ...(more > 0 ? [`and ${more} more`] : [])].join('; ');
}

function hostChanges(old: Host, now: Host, dockers: ReadonlySet<string>, bridges: readonly string[]): Sentence[] {
  const [before, after] = [old.machine, now.machine];
  if (before?.bootId && after?.bootId && before.bootId !== after.bootId) return [{ text: 'the host has rebooted' }];
  const [oldBackend, backend] = [old, now].map(backendOf);
  const events = [
    oldBackend && backend && oldBackend !== backend && `Docker's firewall backend became ${backend}`,
    old.blindness !== now.blindness && (now.blindness ?? 'the recorder sees it again'),
    !old.isEngineDown && now.isEngineDown && 'the engine stopped',
    old.contact !== now.contact
      && !now.blindness
      && !now.isEngineDown
      && `the engine ${now.contact === 'read' ? 'answers again' : 'stopped answering'}`,
    old.isEngineDown && !now.isEngineDown && now.contact !== 'read' && 'the engine is starting',
  ];
  return [
    ...events.flatMap((text) => (text ? { text } : [])),
    ...(before && after ? tableChanges(before, after, dockers, bridges) : []),
    ...(before && after ? socketChanges(before.listeners, after.listeners) : []).map((text) => ({
      text: `a program ${text}`,
    })),
    ...(after && !before ? [{ text: 'its firewall, routes and sockets are now recorded' }] : []),
  ];
}

function containerChanges(before: Cluster, after: Cluster): Sentence[] {
  const { added, removed, kept } = changesOf(before.containers, after.containers);
  const isNamesake = (one: Container) => (other: Container) => labelOf(one) === labelOf(other);
  const birthOf = (now: Container): string =>
    removed.some(isNamesake(now)) ? 'recreated' : isUp(now) ? 'created and started' : 'created';
  return [
    ...removed.map((old) => ({
      text: added.some(isNamesake(old))
        ? ''
        : `${old.name} was ${after.containers.some(isNamesake(old)) ? 'recreated' : 'removed'}`,
      ends: endsOf(old),
      role: old.status === 'running' && !added.some(isNamesake(old)) ? ('stop' as const) : undefined,
    })),
    ...added.map((now) => ({
      text: INTERIM_NAME.test(now.name) ? '' : `${now.name} was ${birthOf(now)}`,
      ends: endsOf(now),
    })),
    ...kept.flatMap(([old, now]) =>
      lifeChanges(old, now).map((text) => ({
        text: `${now.name} ${text}`,
        ends: [...endsOf(old), ...endsOf(now)],
        role: roleOf(old, now),
      })),
    ),
  ];
}

function roleOf(old: Container, now: Container): Sentence['role'] {
  if (isUp(old) && !isUp(now)) return hasFailed(now) ? 'result' : 'stop';
  const isUntouched = isDeepStrictEqual(
    [old.status, old.startedMs, old.endpoints],
    [now.status, now.startedMs, now.endpoints],
  );
  return isUntouched || now.restarts > old.restarts ? 'result' : undefined;
}

function hasFailed(now: Container): boolean {
  const { code = 0, isOutOfMemory, isRestarted } = latestExit(now);
  return !STOP_CODES.includes(code) || isOutOfMemory || isRestarted || now.ending !== undefined;
}

function lifeChanges(old: Container, now: Container): string[] {
  const [was, is] = [isUp(old), isUp(now)];
  if (now.status === 'restarting') {
    const exit = { ...latestExit(now), code: now.exitCode };
    return old.status === now.status ? [] : [`${exitText(exit)}, and is restarting`];
  }
  const { lastExit } = now;
  if (was && old.status !== 'restarting' && lastExit?.isRestarted && (!is || now.restarts > old.restarts))
    return [`${exitText(lastExit)}, and its policy restarted it`];
  if (was && !is) {
    const exit = latestExit(now);
    const isStatusKnown = exit.code !== undefined && exit.code !== 0 && now.finishedMs > old.finishedMs;
    return [
      exit.isOutOfMemory || (isStatusKnown && (now.exitCode !== 0 || hasFailed(now))) ? exitText(exit) : 'stopped',
    ];
  }
  if (is && (!was || now.startedMs !== old.startedMs)) return [old.status === 'running' ? 'restarted' : 'started'];
  const networksOf = (one: Container, other: Container): string =>
    listOf(
      one.endpoints
        .map(({ network }) => network)
        .filter((name) => !other.endpoints.some(({ network }) => network === name)),
    );
  const [left, joined] = [networksOf(old, now), networksOf(now, old)];
  return [
    old.name !== now.name && !INTERIM_NAME.test(old.name) && `was renamed from ${old.name}`,
    is && old.status !== now.status && (now.status === 'paused' ? 'was paused' : 'was unpaused'),
    left && `left the network ${left}`,
    joined && `joined the network ${joined}`,
    is && !left && !joined && !isDeepStrictEqual(old.endpoints, now.endpoints) && 'got other addresses or aliases',
    old.health !== now.health && now.health.endsWith('healthy') && `became ${now.health}`,
    ...(is ? socketChanges(old.listeners, now.listeners) : []),
  ].flatMap((text) => text || []);
}

function serviceChanges(before: Cluster, after: Cluster): Sentence[] {
  const { added, removed, kept } = changesOf(before.services, after.services);
  const sentence = (text: string, ...all: Service[]): Sentence => ({
    text: `the service ${all[0]!.name} ${text}`,
    ends: all.flatMap(endsOf),
  });
  return [
    ...removed.map((each) => sentence('was removed', each)),
    ...added.map((each) => sentence('was created', each)),
    ...kept.flatMap(([old, now]) => {
      const own = (text: string): Sentence => ({ ...sentence(text, old, now), role: 'result' });
      const [was, is] = [old.tasks.length, now.tasks.length];
      const isUpdated = !isDeepStrictEqual(
        [old.revision, old.options, old.endpoints],
        [now.revision, now.options, now.endpoints],
      );
      const lost = old.tasks.filter(({ id }) => !now.tasks.some((task) => task.id === id));
      const moved = {
        ...own(was === is ? 'got other tasks' : `went from ${was} to ${is} tasks`),
        follows: lost.length === 0 ? [] : [now.name, ...lost.map(({ host }) => host)],
      };
      const { lastExit } = now;
      const failed = lastExit && !old.endedTasks.includes(lastExit.task!) ? lastExit : undefined;
      return [
        ...(failed ? [{ ...own(''), text: `a task of the service ${now.name} ${exitText(failed)}` }] : []),
        ...(isUpdated ? [{ ...own('was updated'), endsTasksOf: now.name }] : []),
        ...(isDeepStrictEqual(old.tasks, now.tasks) ? [] : [moved]),
        ...(was > 0 && is > 0 ? socketChanges(old.listeners, now.listeners).map(own) : []),
      ];
    }),
  ];
}

/** What Docker does to a namespace at a start or a join has its sentence already. */
function insideChanges(before: Cluster, after: Cluster): Sentence[] {
  const { added, removed, kept } = changesOf(before.namespaces, after.namespaces);
  const [old, now] = [byId(before.containers), byId(after.containers)];
  const endsFor = ({ id, name }: Cluster['namespaces'][number]): string[] =>
    now.has(id) ? endsOf(now.get(id)!) : [name];
  return [
    ...[...added, ...removed].map((each) => ({ text: '', ends: endsFor(each) })),
    ...kept.flatMap(([former, each]) => {
      const [one, other] = [old, now].map((all) => [all.get(each.id)?.startedMs, all.get(each.id)?.endpoints]);
      const isOwn = isDeepStrictEqual(one, other);
      return tableChanges(former.tables, each.tables).map(({ text }) => ({
        text: isOwn && text ? `in ${each.name}: ${text}` : '',
        ends: endsFor(each),
      }));
    }),
  ];
}

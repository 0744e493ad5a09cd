// Rules for containers that do not come back.

import { posix } from 'node:path';
import type { ContainerState } from '@netreel/explore';
import { formatIpv4 } from '@netreel/wire';
import { isRunning, staysDown } from '../drill/services.js';
import { containersOf, settingsOf } from './evidence.js';
import type { Match, Rule, RunFacts } from './finding.js';

/** How servers name a file that marks a running instance. */
const INSTANCE_FILE = /pid ?file|lock ?file|\.(pid|lock|sock)\b|already running|another instance/i;
const IS_PRESENT = /exists|already|in use|another/i;
const INSTANCE_PATH = /\/[\w./-]+\.(?:pid|lock|sock)\b/;
/** A tmpfs on such a folder hides no data. */
const RUNTIME_FOLDER = /\/(tmp|pids)$|^(\/var)?\/run\b/;

const troubledOf = ({ cell, seen }: RunFacts): ContainerState[] =>
  cell.troubled.flatMap(({ service }) => containersOf(seen, service));

const exitedOf = (facts: RunFacts): ContainerState[] =>
  troubledOf(facts).filter((each) => staysDown(each) && each.startError === '');

/** A container that has started since the fault, and ended again by itself. */
const crashedAtStart = (facts: RunFacts): ContainerState[] =>
  troubledOf(facts).filter((each) => each.startedAt > facts.cell.faultAt && !isRunning(each));

function endOf({ service, exitCode, fatalLine }: ContainerState): string[] {
  return [`${service} exited with status ${exitCode}`, ...(fatalLine === undefined ? [] : [`it logs: ${fatalLine}`])];
}

function alwaysRestart(facts: RunFacts, service: string): Pick<Match, 'remedy' | 'key' | 'override'> {
  // Compose lets this key replace `restart`.
  if (settingsOf(facts, service)?.deploy?.restart_policy !== undefined) {
    return { key: 'deploy', remedy: 'give its restart_policy `condition: any`, without max_attempts',
      override: { service: { deploy: { restart_policy: { condition: 'any', max_attempts: 0 } } } } };
  }
  return { key: 'restart', remedy: 'give it `restart: unless-stopped`',
    override: { service: { restart: 'unless-stopped' } } };
}

export const noRestartPolicy: Rule = (facts) => exitedOf(facts)
  .filter(({ restartPolicy, exitCode }) => restartPolicy === 'no' || (restartPolicy === 'on-failure' && exitCode === 0))
  .map((container) => {
    const { service, restartPolicy } = container;
    const reason = restartPolicy === 'no' ? 'it has no restart policy' : 'on-failure ignores an exit with status 0';
    return { service, title: `${service} stays down: ${reason}`, evidence: endOf(container),
      ...alwaysRestart(facts, service) };
  });

export const restartLimit: Rule = (facts) => exitedOf(facts)
  .filter(({ restartLimit: limit, exitCode }) => limit > 0 && exitCode !== 0)
  .map((container) => ({
    service: container.service,
    title: `${container.service} stays down: it has used up its limit of ${container.restartLimit} restarts`,
    evidence: endOf(container), ...alwaysRestart(facts, container.service),
  }));

export const addressTaken: Rule = (facts) => troubledOf(facts).filter(({ startError }) => startError !== '')
  .flatMap(({ service, networks, startError }) => networks.flatMap(({ fixedAddress }) => {
    const holder = facts.seen.containers.find(({ addresses }) => addresses.map(formatIpv4).includes(fixedAddress));
    return holder === undefined ? [] : [{
      service, key: 'networks',
      title: `${service} cannot start: its fixed address is among those that Docker hands out`,
      evidence: [`${holder.service} started first and got ${fixedAddress}`, `Docker says: ${startError}`],
      remedy: `give the network an ip_range without ${fixedAddress}`,
    }];
  }));

export const leftoverFile: Rule = (facts) => crashedAtStart(facts)
  .filter(({ fatalLine = '' }) => INSTANCE_FILE.test(fatalLine) && IS_PRESENT.test(fatalLine))
  .map((container) => {
    const { service, fatalLine = '' } = container;
    const folder = posix.dirname(INSTANCE_PATH.exec(fatalLine)?.[0] ?? '/');
    return { service, title: `${service} cannot start again: it finds the pid or lock file of its last run`,
      evidence: endOf(container), remedy: 'keep that file on a tmpfs, or remove it before the server starts',
      ...(RUNTIME_FOLDER.test(folder) && { override: { service: { tmpfs: [`${folder}:mode=1777`] } } }) };
  });

export const crashLoop: Rule = (facts) => {
  const looping = crashedAtStart(facts).filter(({ status, owner }) => status === 'restarting' || owner === 'swarm');
  // Services that exit for want of the one that was hit loop with it.
  const hit = looping.filter(({ service }) => service === facts.target.name);
  return (hit.length > 0 ? hit : looping).map((container) =>
    ({ service: container.service, title: `${container.service} exits at every start`, evidence: endOf(container) }));
};

export const lostNamespace: Rule = ({ seen, control }) => seen.containers
  .filter((each) => isRunning(each) && !each.hasOwnNetwork)
  .flatMap(({ name, service, netns }) => {
    const before = control.seen.containers;
    const shared = before.find((each) => each.name === name)?.netns;
    const owner = before.find((each) => each.hasOwnNetwork && each.netns === shared)?.service;
    const hasMoved = owner !== undefined && containersOf(seen, owner).every((each) => each.netns !== netns);
    return !hasMoved ? [] : [{
      service, key: 'network_mode',
      title: `${service} has no network after a restart of ${owner}`,
      evidence: [`${service} still runs in the network namespace that ${owner} had before`],
      remedy: `let ${service} exit when its interface is gone, so that its restart policy joins the new one`,
    }];
  });

// The columns of a drill on a real engine. Each fault returns the moment from which recovery counts.

import { readFileSync } from 'node:fs';
import { now, sleepUntil } from './load.mjs';

const INJECTOR = readFileSync(new URL('inject.py', import.meta.url), 'utf8');
const RESTARTS = 8;

async function inject({ project, targets, image, lasting, at }, fault, optionsOf) {
  const outputs = await Promise.all(targets.map((target) => project.docker('run', '--rm', '--pull', 'never',
    ...optionsOf(target), image, 'python3', '-c', INJECTOR, fault, at, lasting, target.State.Pid)));
  return Number(outputs[0].split(' ')[1]);
}

async function hold({ at, lasting }, begin, end) {
  await sleepUntil(at);
  await begin();
  await sleepUntil(at + lasting);
  await end();
  return now();
}

const onTargets = ({ project, targets }, ...words) => project.docker(...words, ...targets.map(({ Id }) => Id));

export const FAULTS = {
  // `docker kill` turns the restart policy off, so a crash is a signal from the host's namespace.
  'kill': (cell) => inject(cell, 'kill', () => ['--pid', 'host', '--network', 'none']),
  'freeze': (cell) => hold(cell, () => onTargets(cell, 'pause'), () => onTargets(cell, 'unpause')),
  'partition': (cell) => inject(cell, 'partition', ({ Id }) => ['--network', `container:${Id}`, '--cap-add=NET_ADMIN']),
  'redeploy': async ({ project, targets, service, image, variant }) => {
    const [network] = Object.keys(targets[0].NetworkSettings.Networks);
    await project.compose('stop', service);
    const stopped = now();
    const placeholder = variant === 'moved'
      && await project.docker('run', '--detach', '--pull', 'never', '--network', network, image, 'sleep', 600);
    await project.compose('up', '--detach', '--pull', 'never', '--no-deps', '--force-recreate', service)
      .finally(() => placeholder && project.docker('rm', '--force', placeholder));
    return stopped;
  },
  'restarts': async (cell) => {
    for (let count = 0; count < RESTARTS; count++) {
      await sleepUntil(cell.at + count * cell.lasting / (RESTARTS - 1));
      await onTargets(cell, 'restart', '--signal', 'KILL');
    }
    return cell.at + cell.lasting;
  },
  'idle': (cell) => {
    cell.load.isPaused = true;
    return hold(cell, () => cell.targets.length > 0 && onTargets(cell, 'restart'),
      () => { cell.load.isPaused = false; });
  },
  'power-loss': (cell) => hold(cell, () => cell.project.run(cell.power, 'off'),
    () => cell.project.run(cell.power, 'on')),
};

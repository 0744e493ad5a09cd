// Routes that act on a live lab.

import { connect } from 'node:net';
import { type LabState, addressOf, labsUp } from '@netreel/lab';
import type { CommandResult, LabInfo } from './api.js';
import { ALLOWED_COMMANDS, isAllowed, readsRun, runCommand } from './commands.js';
import { type ApiRequest, HttpError, type Route } from './route.js';
import { statusOf } from './runs.js';
import { openTerminal } from './terminal.js';
import { tunnel } from './tunnel.js';

export const LAB_ROUTES: readonly Route[] = [
  { method: 'GET', path: '/api/lab', about: 'The live lab that this console belongs to.',
    returns: '`{ name, run, mode, pace, apiVersion, hosts, virtualNs, faults, ports }`', answer: labInfo },
  { method: 'POST', path: '/api/command',
    about: `Runs a netreel command, without a shell: ${ALLOWED_COMMANDS.map((each) => `\`${each}\``).join(', ')}. ` +
      'Runs are given by name, before any option. Options that name files or servers are refused.',
    takes: { words: 'the arguments of `netreel`, as a list',
      lab: 'the lab to act on, `""` for the unnamed one (default: this console\'s)' },
    returns: '`{ status, stdout, stderr, isOk, text }`; `text` is both streams together', answer: command },
  { method: 'WebSocket', path: '/docker/HOST',
    about: 'One connection to the Docker socket of a host. Send its bytes as binary messages; an empty message ends ' +
      'the input.',
    returns: 'the engine\'s bytes in the same form',
    connect: (socket, request) => {
      const path = addressOf(ownLab(request), request.parameters.text('HOST')).replace('unix://', '');
      tunnel(connect({ path, allowHalfOpen: true }), socket);
    } },
  { method: 'WebSocket', path: '/terminal/RUN',
    about: 'A shell in a container of the live lab that records `RUN`. Send `{ "typed": TEXT }` and ' +
      '`{ "size": [COLUMNS, ROWS] }`.',
    takes: { host: 'a host\'s name', container: 'a container\'s name or id' }, returns: 'terminal output as text',
    connect: (socket, { source, parameters }) => {
      const lab = labsUp(source.paths).find(({ run }) => run === parameters.text('RUN'));
      if (lab === undefined) throw new HttpError(404, 'the lab is down');
      return openTerminal(socket, lab, parameters.text('host'), parameters.text('container'));
    } },
];

function ownLab({ source: { paths } }: ApiRequest): LabState {
  const lab = labsUp(paths).find(({ name }) => name === paths.lab);
  if (lab === undefined) throw new HttpError(404, 'no lab is up');
  return lab;
}

async function labInfo(request: ApiRequest): Promise<LabInfo> {
  const lab = ownLab(request);
  const status = await statusOf(lab);
  if (status === undefined) throw new HttpError(404, 'no lab is up');
  const { name = null, run, mode, pace, apiVersion, hosts } = lab;
  const { virtualNs, faults, ports } = status;
  return { name, run, mode, pace, apiVersion, hosts: Object.keys(hosts), virtualNs, faults, ports };
}

function command({ source: { paths, choice: { redis }, reference }, body, signal }: ApiRequest):
Promise<CommandResult> {
  const { words, lab = paths.lab ?? '' } = body;
  if (!isAllowed(words)) throw new HttpError(400, 'the console does not run this command');
  if (typeof lab !== 'string') throw new HttpError(400, 'lab: expected a name');
  if (!readsRun(words)) return runCommand(paths, lab, words, signal);
  // The command has to find the run where this console found it.
  const located = words.map((word, place) => (place === 1 ? reference ?? word : word));
  if (redis !== undefined) located.push(redis === true ? '--redis' : `--redis=${redis}`);
  return runCommand(paths, lab, located, signal);
}

import { differencesOf } from '../story/differences.js';
import { type Container, Directory, type Exit, HeardExits, type Service, merged, symptomOf } from '@netreel/clone';
import { withExits } from './exits.js';

const at = (second: number): number => 1_700_000_000_000 + second * 1000;
const ITEM = {
  id: 'app',
  name: 'app',
  host: '',
  omitted: [],
  image: 'app',
  entrypoint: [],
  command: [],
  endpoints: [],
};
const APP: Container = {
  ...ITEM,
  options: [['restart', 'always']],
  mode: 'none',
  ports: [],
  status: 'running',
  health: '',
  exitCode: 0,
  restarts: 0,
  createdMs: at(-900),
  startedMs: at(-900),
  finishedMs: 0,
};
/** The host has shown that the processes are gone, and the engine has not yet said why. */
const GONE = { status: 'exited', finishedMs: at(1) };
const BACK = { restarts: 1, startedMs: at(2), finishedMs: at(1) };
const KILL: Exit = { atMs: at(1), code: 137, isOutOfMemory: true };
const RESTARTED = ', and its policy restarted it';

/** The change that leads to the second state, and the trouble in it. */
function told(...parts: Parameters<typeof merged>[0]): (string | undefined)[] {
  const states = withExits(
    parts.map((each, second) => ({ atMs: at(second), cluster: merged([each]), hasInsides: true })),
  );
  const directory = new Directory(states[1]!.cluster, at(1));
  return [differencesOf(states)[1]!.text, symptomOf(directory, directory.parties[0]!)?.text];
}

it.each<[Partial<Container>[], string, string | undefined]>([
  [[GONE, { ...BACK, lastExit: KILL }], `was killed for lack of memory${RESTARTED}`, 'was killed for lack of memory'],
  [[GONE, BACK], `ended by itself${RESTARTED}`, 'ended by itself'],
  [[{ ...BACK, lastExit: { atMs: at(1), code: 3 } }], `exited with status 3${RESTARTED}`, undefined],
  [[BACK, { ...BACK, lastExit: KILL }], `was killed for lack of memory${RESTARTED}`, undefined],
  [
    [{ ...GONE, status: 'restarting', restarts: 1, exitCode: 137, lastExit: KILL }],
    'was killed for lack of memory, and is restarting',
    'keeps restarting, last killed for lack of memory',
  ],
  [[GONE, { ...BACK, restarts: 0, lastExit: { atMs: at(1), code: 143 } }], 'stopped', undefined],
  [[{ ...GONE, lastExit: { ...KILL, atMs: at(-901) } }], 'stopped', undefined],
  [[{ ...BACK, restarts: 0, lastExit: { atMs: at(1), code: 137 } }], 'restarted', undefined],
])('tells %j as: %s', (later, change, trouble) => {
  const states = [{}, ...later].map((each) => ({ containers: [{ ...APP, ...each }] }));
  expect(told(...states)).toEqual([`app ${change}`, trouble]);
});

it("tells the end of a service's task", () => {
  const tasks = [{ id: 't', host: 'h', addresses: [] }];
  const service: Service = { ...ITEM, options: [['replicas', '1']], createdMs: 0, revision: 0, tasks, endedTasks: [] };
  const failed = { ...service, tasks: [], endedTasks: ['t'], lastExit: { ...KILL, task: 't' } };
  expect(told({ services: [service] }, { services: [failed] })).toEqual([
    'a task of the service app was killed for lack of memory; the service app went from 1 to 0 tasks',
    'runs 0 of 1 tasks, and one was killed for lack of memory',
  ]);
});

it.each([
  ['oom 0, die 20 137', true],
  ['die 0 137, oom 20', true],
  ['oom 0, die 60000 137', undefined],
  ['oom 0, die 20 0', undefined],
  ['oom 0, die 20 137, die 900 1', undefined],
])('takes the events %s for a kill for memory: %s', (events, expected) => {
  const exits = new HeardExits();
  for (const [action = '', ms, exitCode = ''] of events.split(', ').map((each) => each.split(' '))) {
    const actor = { ID: 'c', Attributes: { exitCode } };
    exits.hear({ Type: 'container', Action: action, Actor: actor, timeNano: Number(ms) * 1e6 });
  }
  expect(exits.of('c')!.isOutOfMemory).toBe(expected);
});

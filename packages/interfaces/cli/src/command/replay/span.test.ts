// Questions about what a run does not have: a message instead of an empty page.

import { TestHome } from '../../testing.js';
import { atCommand } from './at.js';
import type { CommandContext } from '../context.js';
import { eventsCommand } from './events.js';
import { mapCommand } from './map.js';
import { replayCommand } from './replay.js';

const home = new TestHome('span');
afterAll(() => home.close());

let run: string;
beforeAll(async () => {
  run = await home.record('name: short\nhosts: 1\nsteps:\n  - host1: docker run -d --name box busybox\n');
});

const refusal = async (command: (context: CommandContext) => Promise<void>): Promise<unknown> =>
  home.run(command).then(
    ({ text }) => text,
    (error: Error & { exit?: number }) => `${error.exit} ${error.message}`,
  );

it('a span goes forward', async () => {
  for (const command of [eventsCommand, replayCommand]) {
    expect(await refusal((context) => command(context, run, { from: '10s', to: '5s' }))).toBe(
      '2 --from 10s is later than --to 5s',
    );
  }
});

it('a moment after the end is none of the run', async () => {
  const late = expect.stringMatching(/^3 run short-\S+ ended after 0\.\d+s; /) as string;
  expect(await refusal((context) => eventsCommand(context, run, { from: '999h' }))).toEqual(late);
  expect(await refusal((context) => replayCommand(context, run, { from: '999h' }))).toEqual(late);
  expect(await refusal((context) => mapCommand(context, run, '999h', {}))).toEqual(late);
  expect(await refusal((context) => atCommand(context, run, '999h', ['docker', 'ps'], {}))).toEqual(late);
});

it('a type of records is known, however it is typed', async () => {
  const typed = (type: string): Promise<unknown> => refusal((context) => eventsCommand(context, run, { type }));
  expect(await typed('ContainerStartet')).toBe(
    '2 no record is of type ContainerStartet; did you mean ContainerStarted?',
  );
  expect(await typed('container started')).toEqual(await typed('ContainerStarted'));
  expect(await typed('ContainerStarted')).toMatch(/^host1 .* ContainerStarted .*\n$/);
});

it('the newest run may have no history', async () => {
  const manifest = (await home.journal.manifest(run))!;
  await home.journal.create({ ...manifest, run: 'stillborn', createdAt: '2030-01-01T00:00:00.000Z' });
  for (const command of [eventsCommand, replayCommand]) {
    expect(await refusal((context) => command(context, 'last', {}))).toMatch(/^3 run stillborn has no history: /);
  }
  await home.journal.remove('stillborn');
});

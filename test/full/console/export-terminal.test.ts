// An exported terminal ends as it did in the lab, and its step expects that status.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { labsUp } from '@netreel/lab';
import { containerShell } from '../../../packages/interfaces/console/src/shells.js';
import { netreel, temporaryFolder } from '../../support/command.js';
import { until } from '../../support/until.js';

afterAll(() => call('down'));
const home = temporaryFolder();
const call = (line: string) => netreel(line.split(' '), { home, cwd: home });

/** By container: the keys after a first line, the command that follows them, and what the step expects. */
const CASES: Readonly<Record<string, readonly [keys: string, command: string, end: string]>> = {
  exited: ['exit 3\r', '', 'exit 3'],
  closed: ['false\r\x04', '', 'exit 1'],
  open: ['false\r', '', 'exit 0'],
  stopped: ['', 'stop -t 0 stopped', 'exit 137'],
  removed: ['', 'rm -f removed', 'unchecked'],
  interrupted: ['wrong\x03', '', 'unchecked'],
};

it('passes, and is unchecked only where the status cannot come again', async () => {
  await call('up --hosts 1 --detach --no-ports --mode embedded');
  const [lab] = labsUp({ home } as Parameters<typeof labsUp>[0]);
  for (const [name, [keys, command, end]] of Object.entries(CASES)) {
    await call(`docker host1 run -d --name ${name} busybox sleep 999`);
    let screen = '';
    const shell = await containerShell(lab!, 'host1', name, async (text) => (screen += text));
    shell.type('echo $((6 * 7))x\r');
    await until(() => screen.includes('42x'));
    for (const key of keys) shell.type(key);
    if (command !== '') await call(`docker host1 ${command}`);
    if (command !== '' || /^exit [13]$/.test(end)) await shell.ended;
    else {
      await until(() => screen.includes(keys.slice(0, -1)));
      shell.hangUp();
    }
  }
  await call('export last --scenario session.yaml');
  const steps = readFileSync(join(home, 'session.yaml'), 'utf8').split(/^ +- /m);
  const endOf = (name: string): string => {
    const step = steps.find((each) => new RegExp(`exec\\s+-i\\s+${name}\\s`).test(each))!;
    return /\|\|\s+true/.test(step) ? 'unchecked' : `exit ${/exit: (\d+)/.exec(step)?.[1] ?? 0}`;
  };
  expect(Object.keys(CASES).map(endOf)).toEqual(Object.values(CASES).map(([, , end]) => end));
  expect(await call('run session.yaml')).toMatchObject({ status: 0 });
});

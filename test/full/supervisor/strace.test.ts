// The system calls of a recorded run, by re-execution.

import { type StraceOptions, straceCommand } from '../../../packages/interfaces/cli/src/command/replay/strace.js';
import { TestHome } from '../../../packages/interfaces/cli/src/testing.js';
import { machineCode } from '../../../packages/guests/supervisor/src/arch/x86-64/machine-code.js';
import { elfHeader, programHeader } from '../../../packages/guests/supervisor/src/real/elf-writing.js';

const BASE = 0x40_0000;
const CODE = machineCode(
  'b801000000 bf01000000 488d351d000000 ba03000000 0f05', // write(1, text, 3)
  'b803000000 bf09000000 0f05', //                           close(9)
  'b8e7000000 31ff 0f05 90', //                              exit_group(0)
  '68690a',
); //                                        text: "hi\n"
const PROGRAM = Buffer.concat([
  elfHeader('program', BASE + 120, 1),
  programHeader('load', 0, BASE, 120 + CODE.length),
  CODE,
]);

const home = new TestHome('strace');
let run: string;
afterAll(() => home.close());
beforeAll(async () => {
  run = await home.record(`name: strace
images: [real, { busybox: simulated }]
hosts: { host1: {} }
steps:
  - host1: sh -c "mkdir /app; echo ${PROGRAM.toString('base64')} | base64 -d > /app/hi; chmod +x /app/hi"
  - host1: docker run --name first -v /app:/app busybox /app/hi
  - wait: 10s
  - host1: docker run --name second -v /app:/app busybox /app/hi
`);
});

const strace = async (container: string, options: StraceOptions = {}): Promise<string> =>
  (await home.run((context) => straceCommand(context, run, container, options))).text;

it('prints the calls of one container with their arguments and results', async () => {
  expect((await strace('first')).replace(/^\S+s /gm, '')).toBe(
    ['write(1, "hi\\n", 3) = 3', 'close(9) = -1 EBADF (Bad file descriptor)', 'exit_group(0) = ?']
      .map((call) => `host1/first 1 ${call}\n`)
      .join(''),
  );
});

it('keeps to the span', async () => {
  expect(await strace('first', { from: '10s' })).toBe('');
  expect(JSON.parse((await strace('host1/second', { from: '10s', json: true })).split('\n')[0]!)).toMatchObject({
    container: 'host1/second',
    tid: 1,
    call: 'write(1, "hi\\n", 3) = 3',
  });
});

it('names the containers that have real programs when another is asked for', async () => {
  await expect(strace('third')).rejects.toThrow(
    'no real program ran in a container third; some ran in host1/first, host1/',
  );
});

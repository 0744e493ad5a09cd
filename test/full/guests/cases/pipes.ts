/** Pipes to, from and between children. */
export const PIPES = {
  'input ends when its writer closes it': [
    'spawn c cat 0=pipe 1=pipe',
    'send c.0 "one\\n"',
    'line c.1 -> one',
    'send c.0 two',
    'end c.0',
    'drain c.1 -> two',
    'wait c -> 0',
  ],
  'output can be read after the exit': [
    'spawn c "echo out; echo err >&2" 1=pipe 2=pipe',
    'wait c -> 0',
    'drain c.2 -> err',
    'drain c.1 -> out',
  ],
  'a writer waits for its reader': [
    'spawn c "wc -c" 0=pipe 1=pipe',
    'flood c.0 1000000',
    'end c.0',
    'drain c.1 -> 1000000',
  ],
  'bytes that are no text pass unchanged': [
    'spawn c cat 0=pipe 1=pipe',
    'flood c.0 5000',
    'end c.0',
    'count c.1 -> 5000',
  ],
  'a reader gets more than a pipe holds': ['spawn c "seq 100000" 1=pipe', 'count c.1 -> 588895', 'wait c -> 0'],
  'one child reads what another writes': [
    'spawn first cat 0=pipe 1=pipe',
    'spawn second "wc -l" 0=first.1 1=pipe',
    'send first.0 "a\\nb\\n"',
    'end first.0',
    'drain second.1 -> 2',
  ],
  'output ends only with its last writer': [
    'spawn c "(sleep 0.1; echo late) & echo early; wait" 1=pipe',
    'drain c.1 -> "early\\nlate"',
  ],
  "a later child does not hold an earlier one's input open": [
    'spawn first cat 0=pipe',
    'spawn second cat 0=pipe',
    'end first.0',
    'wait first -> 0',
    'end second.0',
    'wait second -> 0',
  ],
  'a child without a reader gets SIGPIPE': [
    'spawn c "read line; exec yes" 0=pipe 1=pipe',
    'drop c.1',
    'end c.0',
    'wait c -> SIGPIPE',
  ],
};

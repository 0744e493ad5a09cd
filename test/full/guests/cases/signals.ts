/** Signals to the program itself and to its children. */
export const SIGNALS = {
  'a program catches its own signal': ['catch SIGUSR2', 'raise SIGUSR2', 'caught -> SIGUSR2'],
  "a program catches its child's signal": ['catch SIGHUP', 'spawn c "kill -HUP $PPID"', 'caught -> SIGHUP', 'wait c'],
  'the end of a child is signalled': [
    'catch SIGCHLD',
    'spawn c true',
    'caught -> SIGCHLD',
    'wait c',
    'uncatch SIGCHLD',
  ],
  'a signal ends a child that does not catch it': ['spawn c "exec sleep 30"', 'kill c SIGTERM', 'wait c -> SIGTERM'],
  'a child exits from its handler': [
    'spawn c "trap \'exit 3\' TERM; echo ready; read line" 0=pipe 1=pipe',
    'line c.1 -> ready',
    'kill c SIGTERM',
    'wait c -> 3',
  ],
  'SIGKILL cannot be caught': [
    'spawn c "trap \'\' TERM; echo ready; read line" 0=pipe 1=pipe',
    'line c.1',
    'kill c SIGTERM',
    'sleep 20',
    'kill c SIGKILL',
    'wait c -> SIGKILL',
  ],
  'a removed handler leaves the default action': [
    'self c "catch SIGTERM; uncatch SIGTERM; raise SIGTERM; sleep 9000"',
    'wait c -> SIGTERM',
  ],
  'a signal to a group reaches grandchildren': [
    'spawn c "sleep 30 & echo ready; sleep 30" 1=pipe session',
    'line c.1',
    'killgroup c SIGKILL',
    'drain c.1 -> ""',
    'wait c -> SIGKILL',
  ],
  'a child that leads no group has none': ['spawn c cat 0=pipe', 'killgroup c SIGTERM -> ESRCH', 'end c.0', 'wait c'],
  'a child that was waited for is gone': ['spawn c true', 'wait c -> 0', 'kill c SIGTERM -> ESRCH'],
};

/** Starting children, and their exit statuses. */
export const CHILDREN = {
  'the exit status arrives': ['spawn c "exit 7"', 'wait c -> 7'],
  'an exit status above 128 is no signal': ['spawn c "exit 143"', 'wait c -> 143'],
  'parent and child know the same pid': ['spawn c "echo $$" 1=pipe', 'is-pid c c.1 -> true', 'wait c'],
  'a child has only the variables that it is given': [
    'spawn c "echo $VALUE/$HOME" 1=pipe env=given',
    'drain c.1 -> given/',
  ],
  'a child starts in another folder': ['mkdir d', 'spawn c "echo x > made" cwd=d', 'wait c -> 0', 'list d -> made'],
  'a relative program is found from that folder': [
    'mkdir d',
    'put d/p "#!/bin/sh\\nexit 4"',
    'chmod d/p 755',
    'run c ./p cwd=d',
    'wait c -> 4',
  ],
  'a missing program starts no child': ['run c no-such-program -> ENOENT', 'run c ./none -> ENOENT'],
  'a file must be executable': ['put p "#!/bin/sh"', 'run c ./p -> EACCES', 'mkdir d', 'run c ./d -> EACCES'],
  'the folder must exist': ['spawn c true cwd=none -> ENOENT', 'put a x', 'spawn c true cwd=a -> ENOTDIR'],
  'children run side by side': [
    'spawn slow "read line; exit 1" 0=pipe',
    'spawn quick "exit 2"',
    'wait quick -> 2',
    'end slow.0',
    'wait slow -> 1',
  ],
};

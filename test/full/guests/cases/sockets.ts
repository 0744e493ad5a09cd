const exchange = (where: string): string[] => [`listen server ${where}`, 'connect client server', 'accept peer server',
  'send client "ask\\n"', 'line peer -> ask', 'end client', 'drain peer -> ""', 'send peer answer', 'end peer',
  'drain client -> answer'];

/** TCP, UDP and Unix sockets within one network namespace. */
export const SOCKETS = {
  'a TCP connection stays half open after a shutdown': exchange('tcp'),
  'so does a Unix socket': exchange('a.sock'),
  'a closed port refuses': ['listen server tcp', 'drop server', 'connect client server -> ECONNREFUSED'],
  'a port has one listener': ['listen first tcp', 'listen second first -> EADDRINUSE'],
  'a socket file must not exist before': ['put a.sock x', 'listen server a.sock -> EADDRINUSE'],
  'a missing socket file is no refusal': ['connect client a.sock -> ENOENT'],
  'connections wait for accept in their order': ['listen server tcp', 'connect one server', 'connect two server',
    'send one "1\\n"', 'send two "2\\n"', 'accept first server', 'accept second server', 'line first -> 1',
    'line second -> 2'],
  'datagrams keep their bounds': ['udp from', 'udp to', 'post from to one', 'post from to two', 'fetch to -> one',
    'fetch to -> two'],
  'a child holds a connection that its parent has closed': ['listen server tcp', 'connect client server',
    'accept peer server', 'spawn c "read line; echo served" 0=pipe 1=peer', 'drop peer', 'end c.0',
    'drain client -> served'],
};

export { programsNamed } from './allowed-programs.js';
export { RealConnections } from './connections.js';
export { enter } from './enter.js';
export { freePort } from './free-port.js';
export { type NextPorts, withFreePorts } from './free-ports.js';
export { type ForwardedPort, Outside, type OutsideFigures } from './outside.js';
export type { JoinedMachine } from './remote-machines.js';
export { TcpForward } from './tcp-forward.js';

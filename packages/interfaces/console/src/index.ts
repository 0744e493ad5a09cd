export { ConsoleServer } from './server.js';
export type * from './api.js';
export { LabClient } from './client.js';
export { LAB_COMMANDS } from './commands.js';
export { exportScenario, maskedExport } from './export/scenario.js';
export { type EmbeddedConsole, embeddedConsole } from './snapshot.js';
export type { StandbyOrder, StandbyReport } from './standby-process.js';
export { THEME } from './theme.js';
export { TrafficWatch } from './traffic-watch.js';

export { composeLine } from './compose-line.js';
export { type ProjectContext, SCENARIO_FILE } from './context.js';
export type { DrillProgress } from './drill/forecast.js';
export type { DrillRequest } from './drill/request.js';
export { type FinishedDrill, drillProject } from './drill/drill-project.js';
export { simulatedFidelity } from './images/fidelity.js';
export { imitationOffer, imitationOptions, missingAdvice, missingOf } from './images/require.js';
export { type ResolvedService, resolveServices } from './images/resolve.js';
export { idPattern, isWriting, withTrialReadBack } from './writes.js';

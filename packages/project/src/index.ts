export { type ProjectContext, SCENARIO_FILE } from './context.js';
export type { DrillRequest } from './drill/request.js';
export { type FinishedDrill, drillProject } from './drill/drill-project.js';
export { type InitResult, type Inspection, initProject, projectOwner } from './init/init-project.js';
export { type ServiceReport, adviceOf, isReady, serviceReports } from './init/report.js';
export { repositoryTop } from './init/repository.js';
export { selectProject } from './init/selection.js';
export { updateScenario } from './init/update.js';
export { initCoverageOf } from './init/coverage.js';

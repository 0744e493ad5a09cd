export { type InitResult, type Inspection, initProject, projectOwner } from './init-project.js';
export { type ServiceReport, adviceOf, isReady, serviceReports } from './report.js';
export { repositoryTop } from './repository.js';
export { selectProject } from './selection.js';
export { updateScenario } from './update.js';
export { initCoverageOf } from './coverage.js';

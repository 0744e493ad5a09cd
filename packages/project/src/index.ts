export { type ProjectContext, SCENARIO_FILE } from './context.js';
export type { DrillRequest } from './drill/request.js';
export { type FinishedDrill, drillProject } from './drill/drill-project.js';
export { type DrillReport, changeOf, failsDrill } from './drill/report.js';
export { SHOWN_WARMUP_NS, SLOT_NS } from './drill/requests.js';
export { type Cell, type DrillTable, hasFailed, roughly } from './drill/table.js';
export { LEGEND, MARKS, type Tone, consoleLineOf, harmOf, headlineOf, imitationWords, storyOf, toneOf, unnoticedWords,
  sectionsOf, verdictWords } from './drill/words.js';
export type { Finding } from './findings/finding.js';
export { SEVERITY_MARKS, findingParts } from './findings/words.js';
export { describeImage } from './images/fidelity.js';
export { type InitResult, type Inspection, initProject, projectOwner } from './init/init-project.js';
export { type ServiceReport, adviceOf, isReady, serviceReports } from './init/report.js';
export { repositoryTop } from './init/repository.js';
export { selectProject } from './init/selection.js';
export { updateScenario } from './init/update.js';

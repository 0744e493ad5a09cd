export { aimedAgain, aimedPlan } from './aim.js';
export type { Application, Target, TargetGroup, Variations } from './application.js';
export { causesOf, roleOf } from './causes.js';
export { type Reaction, allowsChase, chaseOf, outagePlan, successionPlan } from './chase.js';
export { GRAIN_NS, pick } from './choice.js';
export { type Cluster, type Subject, clusterAfter, clusterOf, commandOf } from './cluster.js';
export { crashSteps, crashWaysOf, restartStep } from './crash.js';
export { drawSchedule, scheduleOf } from './draw.js';
export { DRIVERS } from './host-operations.js';
export { type Moment, rankOf, sortOf } from './moment.js';
export type { KnownSite } from './operation.js';
export { OPERATION_KINDS, REVERSIBLE_OPERATIONS } from './operations.js';
export { outagePlans } from './outages.js';
export { type FaultPattern, type Pattern, type ProgramPattern, kindsFor } from './patterns.js';
export { type Budget, type Plan, drawPlan, hasFaults, mutatePlan, planOf } from './plan.js';
export { PROGRAM_PATTERNS } from './program-patterns.js';
export { repairs } from './repair.js';
export { type Shrinking, fewest, shrunk, withFewerBugs, withFewerTurns } from './shrink.js';
export {
  aimOf,
  endOf,
  faultStep,
  hasKind,
  inOrderOfTime,
  isCommand,
  isFault,
  isSeed,
  shifted,
  variationOf,
} from './step.js';
export type { FaultKind, FaultStep, FaultTraits, ScheduleStep, Trial, WrittenFault, WrittenStep } from './step.js';
export { type Chase, type Cue, strikeId } from './strikes.js';
export { drawsTimelines, timelinesOf, withTimelines } from './timelines.js';
export { sweepPlan } from './sweep.js';
export { type Mix, drawVariations } from './variations.js';
export { timeText, writtenSchedule, writtenStep } from './written.js';
export { drawShape } from './shape.js';
export { laterBudget, overAtOf } from './times.js';
export { shortestSpan } from './shortest-span.js';
export type { ProgramChoices } from './patterns.js';

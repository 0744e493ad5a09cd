// The search for causes, which only a failed run loads.

export { proveCauses, proveCausesFully } from '@netreel/trials';
export { failsInTime, withTimelines } from './timelines.js';

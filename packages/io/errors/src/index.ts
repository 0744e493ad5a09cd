export { EXIT, UserError } from './user-error.js';
export {
  isDiskFull,
  mustBeHome,
  mustBeOwn,
  mustBeReadable,
  mustBeWritable,
  mustTakeRuns,
  pathError,
  writeUserFile,
} from './user-file.js';
export { appendWhole, writeWhole } from './whole-file.js';

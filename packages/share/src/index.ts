export { missedFolders } from './missed.js';
export { type Sharer, liveSharing, presentFolders, shareElsewhere, shareNamed, sharing } from './share.js';
export { type HandedFiles, filesForThreads, takeFiles } from './threads.js';
export { Redaction } from './redaction.js';
export { ReportRedaction } from './report-redaction.js';
export { describeSecrets } from './secrets.js';
export { encodingsOf } from './spellings.js';
export { unusedEntries, unusedImages } from './unused-entries.js';

export { archiveName, isBuildName, ownArchive, packBuild } from './archive.js';
export { environmentChanges, ownEnvironment } from './environment.js';
export { type KeptBuild, KeptBuilds } from './kept-builds.js';

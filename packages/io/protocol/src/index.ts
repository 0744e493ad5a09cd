export type { Codec, DecodeOptions } from './codec.js';
export type { CommitPack, PackedCommits } from './commit-pack.js';
export type { EnvelopeBatch } from './envelopes.js';
export { rooms, historyCodec } from './rooms.js';
export type { Room } from './rooms.js';
export { controlMessages, controlCodec } from './control.js';
export type { ClientOrder, ControlMessage } from './control.js';
export { chainHash, genesisHash, historyHash, withoutPayloads } from './chain.js';
export type { ChainHash } from './chain.js';
export { type NodeNames, describeRecord, recordToJson } from './describe.js';
export { type FieldDifference, excerpts, fieldDifferences, recordDifferences } from './difference.js';
export { bundleFlaw, bundleHead, contentHash } from './bundle.js';
// Bundles that this process holds, for all who live or read runs.
export { isKept, keepBundle, keptBundle, keptBundles, keptBytes, listingOf, type Listed } from '@netreel/engine';
export { SCHEMA_GENERATIONS, readsSchema, schemaVersion } from './version.js';
export { BLOCK_FRAMES, BLOCK_NS, FrameBlock } from './frame-block.js';
export { withDigests } from './with-digests.js';

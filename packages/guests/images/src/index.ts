// The store of real images, and the ways into it. Each part is loaded when it is first needed.

export { CERTIFICATE_FILE_BYTES_MAX, certificateStarts } from './certificates.js';
export type { EngineEndpoint } from './engine/search.js';
export { type LabImageStore, imageDates, imageIdOf, isAvailableImage, labImageStore } from './lab-images.js';
export { mustHaveStored, showImageStore } from './lab-images.js';
export type { PinOptions, PinnedImages } from './resolve/pin-images.js';
export { withPinnedImages } from './resolve/pin-scope.js';
export { imagePlatform } from './settings.js';
export type { LookupRules } from './resolve/resolution.js';
export { imageUploads } from './uploads.js';
export type { ImageOffer } from './transfer.js';

/** Everything that reads, fills or empties a store. */
export const loadStoreCode = (): Promise<typeof import('./store-code.js')> => import('./store-code.js');
export const loadEngineSearch = (): Promise<typeof import('./engine/search.js')> => import('./engine/search.js');
export { retryAfterMs } from './registry/retry-after.js';

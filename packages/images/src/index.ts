// The store of real images, and the ways into it. Each part is loaded when it is first needed.

export { type LabImageStore, isStoredImage, labImageStore } from './lab-images.js';
export { imageUploads } from './uploads.js';
export type { ImageOffer } from './transfer.js';

/** Everything that reads, fills or empties a store. */
export const loadStoreCode = (): Promise<typeof import('./store-code.js')> => import('./store-code.js');

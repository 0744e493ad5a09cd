/** In UTC, to the second. */
export const clockTime = (ms: number): string => new Date(ms).toISOString().replace(/\.\d+/, '');

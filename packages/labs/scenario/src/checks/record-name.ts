// The names of records as users type them.

/** `endpoint sent` as `EndpointSent`. */
export const recordName = (words: string): string =>
  words
    .split(/[\s-]+/)
    .map((word) => word.charAt(0).toUpperCase() + word.slice(1))
    .join('');

/**
 * Lets the bundle's loader save V8's code cache, as it does at the exit. A process or thread that is killed after its
 * work calls this before it answers. It costs nothing once the cache is complete.
 */
export function saveCodeCache(): void {
  process.emit('netreel:save-code-cache');
}

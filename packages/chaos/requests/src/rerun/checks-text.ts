// Names the checks that came with a run from elsewhere.

/** The sender chose the names of these files, so they are quoted. */
export function checksText(run: string, files: ReadonlyMap<string, string>): string {
  const names = [...files.keys()].map((file) => JSON.stringify(file)).join(', ');
  return `the checks in ${names}, which came with ${run} and were never run here,`;
}

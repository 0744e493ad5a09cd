// The kinds of files that commands write, each with the beginning by which an earlier one is recognised.

import { EXIT, type OutputKind, UserError, fileIdentity, mustBeReplaceable } from '@netreel/errors';

export const OUTPUT_KINDS = {
  page: { name: 'page of netreel', head: /^<!doctype html>.*?<style>\s*:root \{ --page: /s },
  junit: { name: 'JUnit report', head: /^(?:<\?xml [^>]*>\s*)?<testsuites?\b/ },
  markdown: { name: 'table of a drill', head: /^### Drill of / },
  runsCsv: { name: 'table of runs', head: /^(?:.*,)?seed,(?:.*,)?verdict,/ },
  seriesCsv: { name: 'table of series', head: /^(?:.*,)?seed(?:_2)?,measure(?:_2)?,time_s/ },
  requestsCsv: { name: 'table of requests', head: /^(?:.*,)?seed(?:_2)?,workload(?:_2)?,time_s/ },
  plot: { name: 'SVG plot', head: /^<svg\b/ },
  clone: { name: 'scenario of clone or record', head: /^# read {2,}\d/ },
  regressionTest: { name: 'test of record', head: /^# A regression test for / },
} as const satisfies Record<string, OutputKind>;

export type OutputName = keyof typeof OUTPUT_KINDS;

export interface Output {
  /** The option that names it. */
  readonly option: string;
  readonly path: string;
  readonly kind: OutputName;
}

/** Refuses an output that would replace an input, another output, or a file of another kind. */
export function mustReplaceOnlyTheirKind(outputs: readonly Output[], inputs: readonly string[]): void {
  const users = new Map(inputs.map((path) => [fileIdentity(path), 'the command reads']));
  for (const { option, path, kind } of outputs) {
    const identity = fileIdentity(path);
    if (identity === undefined) continue;
    const user = users.get(identity);
    if (user !== undefined) {
      throw new UserError(EXIT.wrong, `${option} would replace ${path}, which ${user}; name another file`);
    }
    users.set(identity, `${option} writes`);
    mustBeReplaceable(path, OUTPUT_KINDS[kind], option);
  }
}

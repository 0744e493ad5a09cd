// What `record --test` says about its test, or about why there is none.

import { type RegressionTest, SEARCH_SECONDS_MAX } from '@netreel/recorder';

export interface TestReport extends Omit<RegressionTest, 'scenario'> {
  /** Null if none was written. */
  readonly file: string | null;
  readonly lines: number;
}

export const testReportOf = ({ scenario, ...test }: RegressionTest, file: string): TestReport => ({
  file: scenario === undefined ? null : file,
  lines: (scenario ?? '').split('\n').length - 1,
  ...test,
});

export function testLines({ outage, file, lines, reason, connection, cause, isCutShort }: TestReport): string[] {
  const time = outage && new Date(outage.fromMs).toTimeString().slice(0, 8);
  const remark = isCutShort ? `; shortening stopped after ${SEARCH_SECONDS_MAX} s` : '';
  return [
    ...(outage ? [`chosen      ${time}, the longest ${outage.basis} failure; --from and --to choose another`] : []),
    ...(file === null
      ? [`no test     ${reason}`]
      : [
          `test        ${file}, ${lines} lines${remark}`,
          `  passes    without the change`,
          `  fails     with it, at ${connection}: ${cause}`,
        ]),
  ];
}

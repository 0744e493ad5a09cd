// Which faults hold at a moment.

interface Lasting {
  readonly from: number;
  /** Null as long as it holds. */
  readonly until: number | null;
}

export const faultsAt = <Fault extends Lasting>(faults: readonly Fault[], at: number): Fault[] =>
  faults.filter(({ from, until }) => from <= at && (until === null || at < until));

// Which program did not do the same in two executions of one run. Programs tell the history what they did so far, as a
// digest (ProgramMarked): the first two that differ say whose, and between which moments.

import { engineEvents } from '@netreel/engine/events';
import { type Commit, type RecordNamed, type SimTime, formatTime, isRecord } from '@netreel/sim';

type Mark = RecordNamed<typeof engineEvents, 'ProgramMarked'>;

interface PlacedMark extends Mark {
  readonly at: SimTime;
}

export interface DifferingProgram {
  readonly container: string;
  readonly program: string;
  /** It did the same until here, and no more at `until`. */
  readonly since: SimTime;
  readonly until: SimTime;
  /** The limit of the machine that ended it in one of the executions: `time` or `memory`; '' for none. */
  readonly limit: string;
  /** Its first system call that differs, where the marks tell single calls. */
  readonly call?: DifferingCall;
}

interface DifferingCall {
  /** Counted from the start of the process. */
  readonly number: number;
  /** Its names in the two executions; undefined where the program made no such call in that time. */
  readonly recorded: string | undefined;
  readonly again: string | undefined;
}

type Side = 'recorded' | 'again';

export class ProgramComparison {
  private found: DifferingProgram | undefined = undefined;
  /** By program: marks of one execution that wait for those of the other. */
  private readonly waiting = new Map<string, { readonly side: Side; readonly marks: PlacedMark[] }>();

  /** Both executions of a node are told from the same commit on, in order. */
  add(side: Side, node: number, { records }: Commit): void {
    for (const { at, body } of records) {
      if (isRecord(engineEvents, body, 'ProgramMarked')) this.compare(side, node, { ...body, at });
    }
  }

  /** Once both executions were told up to the same moment. */
  result(): DifferingProgram | undefined {
    for (const { marks } of this.waiting.values()) {
      // The other execution went on with it, and may not tell of it for long.
      for (const mark of marks) if (mark.limit !== '') this.differs(mark, mark.at);
    }
    return this.found;
  }

  private compare(side: Side, node: number, mark: PlacedMark): void {
    const key = `${node}/${mark.container}/${mark.pid}/${mark.program}`;
    const others = this.waiting.get(key);
    if (others === undefined || others.marks.length === 0) {
      this.waiting.set(key, { side, marks: [mark] });
    } else if (others.side === side) {
      others.marks.push(mark);
    } else {
      const other = others.marks.shift()!;
      if (other.digest !== mark.digest || other.calls !== mark.calls || other.at !== mark.at) {
        const call = side === 'again' ? firstDifferingCall(other, mark) : firstDifferingCall(mark, other);
        this.differs(other.limit === '' ? mark : other, Math.max(mark.at, other.at), call);
      }
    }
  }

  private differs({ container, program, since, limit }: Mark, until: SimTime, call?: DifferingCall): void {
    this.found ??= { container, program, since, until, limit, ...(call && { call }) };
  }
}

/** A call has one byte of the digest, so once in 256 times the call after the first is found. */
function firstDifferingCall(recorded: Mark, again: Mark): DifferingCall | undefined {
  const callsOf = ({ callNames = '', callChecks = new Uint8Array() }: Mark) => {
    const names = callNames.split(',');
    return Array.from({ length: callChecks.length / 2 }, (_, index) => ({
      name: names[callChecks[2 * index]!],
      check: callChecks[2 * index + 1],
    }));
  };
  const [old, present] = [callsOf(recorded), callsOf(again)];
  const index = (old.length > present.length ? old : present).findIndex(
    (_, place) => old[place]?.name !== present[place]?.name || old[place]?.check !== present[place]?.check,
  );
  return index < 0
    ? undefined
    : { number: recorded.calls - old.length + index + 1, recorded: old[index]?.name, again: present[index]?.name };
}

const SHORTAGES: Readonly<Record<string, string>> = {
  time: 'computed for longer than the machine lets it',
  memory: 'filled the heap of the process that runs the lab',
};

/** As a sentence, with the cause where it is known. */
export function describeProgram({ container, program, since, until, limit, call }: DifferingProgram): string {
  const cause = SHORTAGES[limit];
  return (
    `${container}'s program ${program} did not do the same between ${formatTime(since)} and ${formatTime(until)}`
    + (cause !== undefined
      ? `: in one execution it ${cause}, and was ended`
      : call === undefined
        ? ''
        : callClause(call))
  );
}

function callClause({ number, recorded, again }: DifferingCall): string {
  return recorded === again
    ? `: its system call ${number}, ${again!}, had another time, content or result`
    : `: its system call ${number} was ${recorded ?? 'not made'} in the stored run and is ${again ?? 'not made'} now`;
}

/** As far as one commit tells; undefined when it does not. */
export function differingProgram(node: number, recorded: Commit, again: Commit | undefined): string | undefined {
  const comparison = new ProgramComparison();
  comparison.add('recorded', node, recorded);
  if (again !== undefined) comparison.add('again', node, again);
  const found = comparison.result();
  return found && describeProgram(found);
}

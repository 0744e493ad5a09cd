// Compares dumps line by line, apart from the values that experiments have shown to follow the time or random numbers.

/** Matches a line whatever its volatile values are. */
export interface VolatileLine {
  readonly pattern: string;
  /** The text before each volatile value, for reports. */
  readonly labels: readonly string[];
  /** Without a word that names its values, a pattern holds only for the two lines that have shown it. */
  readonly only?: readonly string[];
}

export interface Difference {
  readonly lost: readonly string[];
  readonly added: readonly string[];
}

/** A value such as a number, a time or an id. Splitting a line by it gives the values at the odd places. */
const VALUE = /(\w[\w.:+-]*)/;
/** Programs drop the last zeros of a fraction, so a value may be so much shorter than those that were seen. */
const SHORTER_BY = 3;
const LABEL_LENGTH = 24;
const LINES_SHOWN = 5;
const COLUMNS_SHOWN = 200;
const COLUMNS_BEFORE = 40;

export const isEmpty = ({ lost, added }: Difference): boolean => lost.length + added.length === 0;

/** The order of lines does not count. */
export function differenceOf(expected: string, seen: string, volatile: Iterable<VolatileLine> = []): Difference {
  const [wanted, got] = [expected.split('\n'), seen.split('\n')];
  const [lost, added] = [without(wanted, got), without(got, wanted)];
  for (const { pattern, only } of volatile) {
    if (lost.length === 0 || added.length === 0) break;
    const expression = new RegExp(pattern, 's');
    for (const line of added.filter((each) => expression.test(each))) {
      const isAllowed = (other: string): boolean => only?.some((each) => each === line || each === other) ?? true;
      const place = lost.findIndex((other) => expression.test(other) && isAllowed(other));
      if (place < 0) continue;
      lost.splice(place, 1);
      added.splice(added.indexOf(line), 1);
    }
  }
  return { lost, added };
}

/** The lines that both dumps have, from the first to the last that has another place: in each dump's order. */
export function reorderingOf(expected: string, seen: string): Difference {
  const [wanted, got] = [expected.split('\n'), seen.split('\n')];
  const [lost, added] = [sharedWith(wanted, got), sharedWith(got, wanted)];
  const isMoved = (line: string, place: number): boolean => line !== added[place];
  const [from, until] = [lost.findIndex(isMoved), lost.findLastIndex(isMoved) + 1];
  return { lost: lost.slice(from, until), added: added.slice(from, until) };
}

/** The lines of `all` that `other` has too. A repeated line counts each time. */
export function sharedWith(all: readonly string[], other: readonly string[]): string[] {
  const counts = new Map<string, number>();
  for (const line of other) counts.set(line, (counts.get(line) ?? 0) + 1);
  return all.filter((line) => counts.set(line, (counts.get(line) ?? 0) - 1).get(line)! >= 0);
}

/** Takes two dumps of one state. If they differ in their number of lines, they show nothing. */
export function volatileLinesOf(one: string, other: string): VolatileLine[] {
  const { lost, added } = differenceOf(one, other);
  return lost.length === added.length ? lost.map((line, place) => volatileLineOf(line, added[place]!)) : [];
}

function volatileLineOf(one: string, other: string): VolatileLine {
  const [a, b] = [one.split(VALUE), other.split(VALUE)];
  const first = a.findIndex((part, place) => part !== b[place]);
  const labelAt = (place: number): string => `${a.slice(0, place).join('').slice(-LABEL_LENGTH).trimStart()}*`;
  const varying = a.flatMap((part, place) => (part === b[place] ? [] : place));
  if (a.length !== b.length || varying.some((place) => place % 2 === 0)) {
    const head = a.slice(0, first < 0 ? a.length : first).join('');
    const [restOfOne, restOfOther] = [one.slice(head.length), other.slice(head.length)];
    const pattern = `^${RegExp.escape(head)}.*${RegExp.escape(commonEndOf(restOfOne, restOfOther))}$`;
    return { pattern, labels: [labelAt(first < 0 ? a.length : first)], only: [one, other] };
  }
  const lengthAt = (place: number): number => Math.max(1, Math.min(a[place]!.length, b[place]!.length) - SHORTER_BY);
  const parts = a.map((part, place) =>
    varying.includes(place) ? `[\\w.:+-]{${lengthAt(place)},}` : RegExp.escape(part),
  );
  const isNamed = a.some((part, place) => !varying.includes(place) && /\p{L}/u.test(part));
  return { pattern: `^${parts.join('')}$`, labels: varying.map(labelAt), ...(!isNamed && { only: [one, other] }) };
}

/** In whole values. */
function commonEndOf(one: string, other: string): string {
  const [a, b] = [one.split(VALUE).reverse(), other.split(VALUE).reverse()];
  const first = a.findIndex((part, place) => part !== b[place]);
  return (first < 0 ? a : a.slice(0, first)).reverse().join('');
}

/** The lines of `all` that `taken` lacks. A repeated line counts each time. */
export function without(all: readonly string[], taken: readonly string[]): string[] {
  const counts = new Map<string, number>();
  for (const line of taken) counts.set(line, (counts.get(line) ?? 0) + 1);
  return all.filter((line) => counts.set(line, (counts.get(line) ?? 0) - 1).get(line)! < 0);
}

/** The first lost lines after `-`, and the first added ones after `+`. Long lines are cut around their difference. */
export function differenceLines({ lost, added }: Difference): string[] {
  const show = (sign: string, lines: readonly string[], others: readonly string[]): string[] => [
    ...lines.slice(0, LINES_SHOWN).map((line, place) => `${sign} ${excerptOf(line, others[place])}`),
    ...(lines.length > LINES_SHOWN ? [`${sign} and ${lines.length - LINES_SHOWN} more lines`] : []),
  ];
  return [...show('-', lost, added), ...show('+', added, lost)];
}

/** The part of it that `differenceLines` quotes. */
export const shownPartOf = ({ lost, added }: Difference): Difference => ({
  lost: lost.slice(0, LINES_SHOWN),
  added: added.slice(0, LINES_SHOWN),
});

function excerptOf(line: string, other = ''): string {
  if (line.length <= COLUMNS_SHOWN) return line;
  let common = 0;
  while (common < line.length && line[common] === other[common]) common++;
  const from = common < COLUMNS_SHOWN - COLUMNS_BEFORE ? 0 : common - COLUMNS_BEFORE;
  const end = from + COLUMNS_SHOWN;
  return `${from > 0 ? '…' : ''}${line.slice(from, end)}${end < line.length ? '…' : ''}`;
}

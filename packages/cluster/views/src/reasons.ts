// Joins the reasons of failed operations that differ only in a value, such as a key or a port. Codes stay readable.

/** A place in a message that takes more different numbers than this holds a value. */
const CODES_MAX = 8;
/** The place of a message's second word, as in `HTTP 503` and `exit 1`. Separators have the odd places. */
const SECOND_WORD = 2;

/** Equal reasons, as words and separators. */
interface Reason {
  readonly text: string;
  readonly words: string[];
  count: number;
}

/** Maps each reason to its text with `N` for the numbers that vary among reasons of the same wording. */
export function generalReasonsOf(texts: readonly string[]): Map<string, string> {
  const reasons = new Map<string, Reason>();
  for (const text of texts) {
    if (!reasons.has(text)) reasons.set(text, { text, words: text.split(/([\s:]+)/), count: 0 });
    reasons.get(text)!.count++;
  }
  for (const alike of grouped([...reasons.values()], ({ text }) => text.replace(/\d+/g, '0'))) maskValues(alike, 0);
  return new Map([...reasons].map(([text, { words }]) => [text, words.join('')]));
}

/** A code takes few numbers, and either recurs or leads its message. A word is masked whole, as it may be a secret. */
function maskValues(alike: readonly Reason[], from: number): void {
  const total = alike.reduce((sum, { count }) => sum + count, 0);
  for (let place = from; alike.length > 1 && place < alike[0]!.words.length; place++) {
    const groups = grouped(alike, ({ words }) => words[place]!);
    if (groups.length === 1) continue;
    if (groups.length <= CODES_MAX && (place === SECOND_WORD || total >= 2 * groups.length)) {
      return groups.forEach((group) => maskValues(group, place + 1));
    }
    for (const { words } of alike) words[place] = words[place]!.replace(/\d+/g, 'N');
  }
}

function grouped(reasons: readonly Reason[], keyOf: (reason: Reason) => string): Reason[][] {
  const groups = new Map<string, Reason[]>();
  for (const reason of reasons) {
    const key = keyOf(reason);
    if (!groups.has(key)) groups.set(key, []);
    groups.get(key)!.push(reason);
  }
  return [...groups.values()];
}

// What loaders of modules want of a package.json: six fields of often a hundred lines. Found once for all programs
// that have the same text; each parses what is left of it, as it needs objects of its own.

const WANTED = ['name', 'main', 'type', 'exports', 'imports', 'private'] as const;
/** Programs can write as many as they like. */
const KNOWN_MOST = 20_000;

const known = new Map<string, string>();

export function shortPackage(text: string): string {
  let short = known.get(text);
  if (short === undefined) {
    if (known.size >= KNOWN_MOST) known.clear();
    known.set(text, (short = shortened(text)));
  }
  return short;
}

/** One that is no object stays as it is: the loader says what is wrong with it. */
function shortened(text: string): string {
  let fields: unknown;
  try {
    fields = JSON.parse(text);
  } catch {
    return text;
  }
  if (typeof fields !== 'object' || fields === null || Array.isArray(fields)) return text;
  return JSON.stringify(
    Object.fromEntries(Object.entries(fields).filter(([name]) => (WANTED as readonly string[]).includes(name))),
  );
}

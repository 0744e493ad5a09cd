// JSON of values that hold lists of immutable rows. Gossip sends each row hundreds of times, so its text is made once.

const texts = new WeakMap<object, string>();

/** The same as `JSON.stringify(value)`, for plain data. The objects in its lists under `rowKeys` must never change. */
export function stringifyWithRows(value: unknown, rowKeys?: readonly string[]): string {
  if (rowKeys === undefined || !isObject(value)) return JSON.stringify(value) ?? 'null';
  if (Array.isArray(value)) return `[${value.map((item) => stringifyWithRows(item, rowKeys)).join()}]`;
  const members: string[] = [];
  for (const [key, member] of Object.entries(value)) {
    if (member === undefined) continue;
    const hasRows = Array.isArray(member) && rowKeys.includes(key);
    const text = hasRows ? `[${member.map(textOf).join()}]` : stringifyWithRows(member, rowKeys);
    members.push(`${JSON.stringify(key)}:${text}`);
  }
  return `{${members.join()}}`;
}

function textOf(row: unknown): string {
  return isObject(row) ? texts.getOrInsertComputed(row, JSON.stringify) : stringifyWithRows(row);
}

const isObject = (value: unknown): value is object => typeof value === 'object' && value !== null;

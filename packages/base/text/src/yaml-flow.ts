// Writes data as YAML on one line, for the settings that a message advises.

export type FlowValue = string | number | boolean | null | readonly FlowValue[] | { readonly [key: string]: FlowValue };

const PLAIN = /^\w[\w./-]*$/;
/** The plain words that YAML 1.1 or 1.2 reads as a boolean, null, a number or a date. */
const NO_TEXT = /^(y|n|yes|no|on|off|true|false|null|0[box][\da-f_-]+|[\d_]*\.?[\d_]*(e-?[\d_]+)?|\d{4}-\d+-\d+)$/i;

export function yamlFlow(value: FlowValue): string {
  if (typeof value === 'string') return PLAIN.test(value) && !NO_TEXT.test(value) ? value : doubleQuoted(value);
  if (typeof value !== 'object' || value === null) return String(value);
  if (Array.isArray(value)) return `[${value.map(yamlFlow).join(', ')}]`;
  const pairs = Object.entries(value).map(([key, each]) => `${yamlFlow(key)}: ${yamlFlow(each)}`);
  return `{ ${pairs.join(', ')} }`;
}

/** Compose fills in variables in values, and not in keys. */
export const composeValue = (value: FlowValue): string => yamlFlow(withoutVariables(value));

function withoutVariables(value: FlowValue): FlowValue {
  if (typeof value === 'string') return value.split('$').join('$$');
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return value.map(withoutVariables);
  return Object.fromEntries(Object.entries(value).map(([key, each]) => [key, withoutVariables(each)]));
}

/** JSON leaves some characters as they are that YAML forbids, or reads as the end of a line. */
const doubleQuoted = (text: string): string =>
  JSON.stringify(text).replace(
    /[\p{Cc}\p{Zl}\p{Zp}\ufeff\ufffe\uffff]/gu,
    (letter) => `\\u${letter.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );

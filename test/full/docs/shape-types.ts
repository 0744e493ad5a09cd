// Writes what the library takes for a scenario's shape as a type of TypeScript, with the descriptions as comments.

import { signedDuration } from '../../../packages/labs/scenario/src/faults/keys.js';
import { identityOf, optionName } from '../../../packages/labs/scenario/src/options.js';
import * as values from '../../../packages/labs/scenario/src/values.js';
import { LACKING } from '../../../packages/interfaces/library/src/lacking-keys.js';

export type Shape = Parameters<typeof identityOf>[0];

/** The members of Zod's definitions that tell what a shape accepts. */
interface Definition {
  readonly type: string;
  readonly innerType?: Shape;
  readonly in?: Shape;
  readonly out?: Shape;
  readonly options?: readonly Shape[];
  readonly entries?: object;
  readonly values?: readonly unknown[];
  readonly element?: Shape;
  readonly items?: readonly Shape[];
  readonly valueType?: Shape;
  readonly shape?: Readonly<Record<string, Shape>>;
}

/** What a member has in the library alone. It is then optional. `type` gets the type that its shape has. */
export interface Own {
  readonly type?: (usual: string) => string;
  readonly description?: string;
}

export interface TypeRules {
  /** By path: the types that are declared by themselves. Any equal type gets the same name. */
  readonly names: Readonly<Record<string, string>>;
  /** By the end of a path. */
  readonly own: Readonly<Record<string, Own>>;
}

const COMMENT_COLUMNS = 100;

const typesOf = (rows: readonly (readonly [Shape, string])[]): Map<unknown, string> =>
  new Map(rows.map(([shape, type]) => [identityOf(shape), type]));

const COMMON: [Shape, string][] = [
  [values.duration, 'Duration'],
  [signedDuration, 'Duration | `+${Exclude<Duration, number>}`'],
  [values.bandwidth, 'string'],
  [values.share, 'string'],
  [values.text, 'string'],
  [values.names, 'Names'],
  [values.textMatch, 'string | RegExp'],
];

const VALUE_TYPES = typesOf(COMMON);
/** A fault's shares have a type of their own. */
const FAULT_VALUE_TYPES = typesOf([...COMMON, [values.share, 'Share'], [values.percentage, 'Share']]);

export class ShapeTypes {
  /** The named types, by their texts. */
  readonly names = new Map<string, string>();

  constructor(private readonly rules: TypeRules) {}

  typeOf(shape: Shape, path: readonly string[]): string {
    const text = this.textOf(shape, path);
    const name = this.rules.names[path.join('.')];
    const isNew = name !== undefined && ![...this.names.values()].includes(name);
    if (isNew && text.startsWith('{\n')) this.names.set(text, name);
    return this.names.get(text) ?? text;
  }

  private textOf(shape: Shape, path: readonly string[]): string {
    const definition: Definition = shape.def;
    const { type, innerType, in: input, options, entries, element, items, valueType } = definition;
    const value = (path[0] === 'fault' ? FAULT_VALUE_TYPES : VALUE_TYPES).get(identityOf(shape));
    if (value !== undefined) return value;
    if (['string', 'number', 'boolean', 'unknown', 'null'].includes(type)) return type;
    if (input?.def.type === 'transform') return this.typeOf(definition.out!, path);
    if (innerType ?? input) return this.typeOf((innerType ?? input)!, path);
    const words = entries ? Object.keys(entries) : definition.values;
    if (words) return words.map((word) => JSON.stringify(word)).join(' | ');
    if (element) return `readonly (${this.typeOf(element, path)})[]`;
    if (items) return `readonly [${items.map((item) => this.typeOf(item, path)).join(', ')}]`;
    if (valueType?.def.type === 'unknown') return 'object';
    if (valueType) return `{ readonly [name: string]: ${this.typeOf(valueType, [...path, '*'])} }`;
    if (definition.shape) return `{\n${this.membersOf(shape, definition.shape, path).join('\n')}\n}`;
    if (options === undefined) throw new Error(`the library has no type for a shape of the kind ${type}`);
    // `whole`, `flag` and `oneOf` also read their value from a text, which only YAML and command lines need.
    const [first, second] = options.map(({ def }): Definition => def);
    const readsText = ['number', 'boolean', 'enum'].includes(first!.type) && second?.in?.def.type === 'string';
    const forms = (readsText ? options.slice(0, 1) : options).map((each) => this.typeOf(each, path));
    const isOperation = options.some(({ def }) => (def as Definition).shape?.['call'] !== undefined);
    // An empty value is a matter of YAML too.
    if (first!.type === 'null') return '';
    return [...new Set([...(isOperation ? ['OperationFunction'] : []), ...forms])].filter(Boolean).join(' | ');
  }

  private membersOf(owner: Shape, members: Readonly<Record<string, Shape>>, path: readonly string[]): string[] {
    return Object.entries(members).flatMap(([key, shape]) => {
      const whole = [...path, key].join('.');
      if (whole in LACKING) return [];
      const [, own] =
        Object.entries(this.rules.own).find(([end]) => `.${whole}`.endsWith(`.${end}`) || `^${whole}` === end) ?? [];
      const usual = this.typeOf(shape, [...path, key]);
      const isOptional = own !== undefined || shape.safeParse(undefined).success;
      const description = own?.description ?? shape.description ?? (shape.def as Definition).innerType?.description;
      return memberOf(`${optionName(owner, key)}${isOptional ? '?' : ''}`, own?.type?.(usual) ?? usual, description);
    });
  }
}

export function memberOf(name: string, type: string, description: string | undefined): string {
  return `${description ? commentOf(description) : ''}readonly ${name.replace(/^\w*-[\w-]*/, "'$&'")}: ${type};`;
}

export function commentOf(description: string): string {
  const text = `${description.charAt(0).toUpperCase()}${description.slice(1)}.`.replaceAll('*/', '*\\/');
  if (text.length <= COMMENT_COLUMNS + 4) return `/** ${text} */\n`;
  const lines = text.match(new RegExp(`\\S.{0,${COMMENT_COLUMNS + 6}}(?= |$)`, 'g'))!;
  return ['/**', ...lines.map((line) => ` * ${line}`), ' */\n'].join('\n');
}

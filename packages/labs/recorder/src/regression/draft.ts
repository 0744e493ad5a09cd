// A regression test while it is being made, and its text.

import type { Step } from '@netreel/clone';
import { mayNameHost } from '@netreel/scenario';
import { Document, type Node, type YAMLSeq, isCollection, visit } from 'yaml';

export type Keys = Readonly<Record<string, unknown>>;

export interface Draft {
  /** All keys of the scenario but `steps`. */
  readonly keys: Keys;
  readonly setup: readonly Step[];
  readonly change: readonly Step[];
  readonly check: Step;
}

/** Lets tasks start, and a swarm notice what has changed. */
const SETTLE: Step = { wait: '30s' };

export const stepsOf = ({ setup, change, check }: Draft): Step[] => [...setup, SETTLE, ...change, SETTLE, check];

export const withoutChange = (draft: Draft): Draft => ({ ...draft, change: [] });

/** Undefined for a step that is no command. */
export function commandOf(step: Step): { readonly host: string; readonly line: string } | undefined {
  const host = Object.keys(step).find((key) => mayNameHost(key) && typeof step[key] === 'string');
  return host === undefined ? undefined : { host, line: step[host] as string };
}

/** `rewrite` gives the steps that take the place of each one. */
export const rewritten = (draft: Draft, rewrite: (step: Step) => readonly Step[]): Draft => ({
  ...draft,
  setup: draft.setup.flatMap(rewrite),
  change: draft.change.flatMap(rewrite),
});

/** `notes` are the comment at the head of the file. */
export function draftText(draft: Draft, notes: readonly string[] = []): string {
  const document = new Document({ ...draft.keys, steps: stepsOf(draft) }, { aliasDuplicateObjects: false });
  const steps = document.get('steps') as YAMLSeq<Node>;
  visit(document, {
    Pair: (_, { value }, path) => {
      const isNested = path.length > 2 || (isCollection(value) && value.items.length === 0);
      if (isCollection(value) && isNested) value.flow = true;
    },
  });
  const first = draft.setup.length + 1;
  const comment = (place: number, text: string): void => {
    steps.items[place]!.commentBefore = ` ${text}`;
  };
  if (draft.change.length > 0) {
    comment(first, 'The change begins. Put your own steps in its place.');
    comment(first + draft.change.length, 'The change ends.');
  }
  if (notes.length > 0) document.commentBefore = notes.map((line) => ` ${line.replace(/\s/g, ' ')}`).join('\n');
  return document.toString({ lineWidth: 0 });
}

// Adds steps to the text of a scenario. A serialiser would also change the layout and the comments of the others.

import { EXIT, UserError } from '@netreel/errors';
import { SCENARIO_FILE } from '@netreel/project';
import { type ParsedNode, isMap, isSeq, parseDocument } from 'yaml';
import { LASTING, type Traffic } from '../project/traffic.js';
import { SET_UP_COMMENT, stepLines, workloadSteps } from './scenario-text.js';

/** The set-up goes before the first workload, and the new workloads behind the last. */
export function withSteps(original: string, traffic: Traffic): string {
  const lineEnd = /\r\n?|\n/.exec(original)?.[0] ?? '\n';
  const text = original.replace(/\r\n?/g, '\n').replace(/\n?$/, '\n');
  const steps = parseDocument(text, { uniqueKeys: false }).get('steps', true);
  const items = isSeq(steps) ? (steps.items as ParsedNode[]) : [];
  const workloads = items.filter((item) => isMap(item) && item.has('workload'));
  const [first] = workloads;
  const lasting = (isMap(first) && first.getIn(['workload', 'for'])) || LASTING;
  const setUp = stepLines(SET_UP_COMMENT, traffic.setUp);
  const added = stepLines(traffic.comment, [...workloadSteps(traffic, lasting), ...(first ? [] : [{ wait: lasting }])]);
  if (!isSeq(steps) || steps.flow || items.length === 0) {
    throw new UserError(
      EXIT.wrong,
      `${SCENARIO_FILE} has no list of steps with one dash for each; add these yourself:\n`
        + [...setUp, ...added].join('\n'),
    );
  }
  const lineStartOf = (at: number): number => text.lastIndexOf('\n', at - 1) + 1;
  const dashOf = ({ range }: ParsedNode): number => text.lastIndexOf('-', range[0]);
  const indent = ' '.repeat(dashOf(items[0]!) - lineStartOf(dashOf(items[0]!)));
  const block = (lines: readonly string[]): string => lines.map((line) => `${indent}${line.slice(2)}\n`).join('');
  /** Comments above a step belong to it. */
  const before = (item: ParsedNode): number =>
    text.slice(0, lineStartOf(dashOf(item))).replace(/(?<=\n)(?:[ \t]*#.*\n)+$/, '').length;
  const next = items[items.indexOf(workloads.at(-1) ?? items.at(-1)!) + 1];
  const end = next ? before(next) : text.indexOf('\n', items.at(-1)!.range[1] - 1) + 1;
  const start = first ? before(first) : end;
  const result = text.slice(0, start) + block(setUp) + text.slice(start, end) + block(added) + text.slice(end);
  return result.replaceAll('\n', lineEnd);
}

// A node's tables as files beside the waymarks. Logs only grow at their end, so each stretch of a long one is a file
// of its own that all later marks refer to: written with the tables, a log would be repeated in every mark.

import type { NodeMark, Waymarks } from '@netreel/runtime';
import { type NodeTables, revivedTables } from '@netreel/views';

/** Less than this stays with the tables. */
const PART_BYTES_MIN = 64 * 1024;
/** What a row takes beside its text. */
const ROW_BYTES = 32;

type Row = { readonly text: string };

/** Consecutive rows of a log. */
interface Part {
  readonly file: string;
  readonly rows: number;
}

interface TablesFile {
  readonly node: NodeTables;
  /** Logs in `node`, each with the files of the rows that come before those that it has. */
  readonly logs: readonly (readonly [log: Row[], files: readonly string[]])[];
}

export class TableFiles {
  /** By its first row. */
  private readonly parts = new WeakMap<Row, Part>();

  constructor(private readonly marks: Waymarks) {}

  /** `name`: of the node and its last commit. */
  write(name: string, node: NodeTables): Pick<NodeMark, 'tables' | 'tableBytes'> {
    const long = logsOf(node)
      .map(([owner, log]) => ({ log, parts: this.partsOf(`${name}-${owner}`, log) }))
      .filter(({ parts }) => parts.length > 0);
    const file = `${name}.tables`;
    const taken = long.map(({ log, parts }) =>
      log.splice(
        0,
        parts.reduce((sum, { rows }) => sum + rows, 0),
      ),
    );
    try {
      const logs = long.map(({ log, parts }) => [log, parts.map((part) => part.file)] as const);
      return { tables: file, tableBytes: this.marks.write(file, { node, logs } satisfies TablesFile) };
    } finally {
      long.forEach(({ log }, place) => prepend(log, [taken[place]!]));
    }
  }

  /** Undefined if one of the files is missing or damaged. */
  read(file: string): NodeTables | undefined {
    const kept = this.marks.read(file) as TablesFile | undefined;
    if (kept === undefined) return undefined;
    for (const [log, files] of kept.logs) {
      const parts: Row[][] = [];
      for (const each of files) {
        const rows = this.marks.read(each) as Row[] | undefined;
        if (rows === undefined) return undefined;
        this.parts.set(rows[0]!, { file: each, rows: rows.length });
        parts.push(rows);
      }
      prepend(log, parts);
    }
    return revivedTables(kept.node);
  }

  /** The parts that a log begins with; writes the new ones. A log that was rotated may begin within a known part. */
  private partsOf(name: string, log: readonly Row[]): Part[] {
    const parts: Part[] = [];
    for (let from = 0; from < log.length; from += parts.at(-1)!.rows) {
      let part = this.parts.get(log[from]!);
      if (part === undefined) {
        let [to, bytes] = [from, 0];
        for (; to < log.length && !this.parts.has(log[to]!); to++) bytes += log[to]!.text.length + ROW_BYTES;
        if (to === log.length && bytes < PART_BYTES_MIN) break;
        // The name decides the content, since other processes may write parts as well.
        part = { file: `${name}-${from}-${to}.log`, rows: to - from };
        this.marks.write(part.file, log.slice(from, to));
        this.parts.set(log[from]!, part);
      }
      parts.push(part);
    }
    return parts;
  }
}

/** Of containers and execs, with the ids of their owners. */
function logsOf(node: NodeTables): (readonly [string, Row[]])[] {
  if (node.kind !== 'host') return [];
  const { containers, execs } = node.tables.engine;
  return [...containers.values(), ...execs.values()].map(({ id, output }) => [id, output as readonly Row[] as Row[]]);
}

/** In place: the tables hold the list. */
function prepend(log: Row[], parts: readonly (readonly Row[])[]): void {
  for (const rows of [...parts, log.splice(0)]) for (const row of rows) log.push(row);
}

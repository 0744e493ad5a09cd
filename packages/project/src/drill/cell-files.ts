// Writes the scenario of each cell, so that its run can be repeated.

import { mkdirSync, readdirSync, rmSync } from 'node:fs';
import { join, relative } from 'node:path';
import { writeUserFile } from '@netreel/errors';
import { movedTo, slugOf, writeScenario } from '@netreel/explore';
import type { DrillResult } from './drill.js';
import type { Cell } from './table.js';

/** Writes each cell's scenario into `folder`, in place of those of the last drill. `source` is the drilled file. */
export function withFiles({ table, scenarios, files }: DrillResult, source: string, folder: string): Cell[] {
  mkdirSync(folder, { recursive: true, mode: 0o700 });
  for (const name of readdirSync(folder)) if (name.endsWith('.yaml')) rmSync(join(folder, name));
  const taken = new Set<string>();
  return table.cells.map((cell, place) => {
    const content = scenarios[place];
    if (content === undefined) return cell;
    const stem = `${slugOf(cell.service) || 'service'}-${cell.fault}`;
    const file = join(folder, `${taken.has(stem) ? `${stem}-${place}` : stem}.yaml`);
    taken.add(stem);
    const about = `A cell of netreel drill ${source}: ${cell.action}.`;
    writeUserFile(file, writeScenario(movedTo(file, source, content, files), [about]));
    return { ...cell, file: relative(process.cwd(), file) };
  });
}

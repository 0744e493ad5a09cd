// A rule's example in examples/rules: a project that fails, and in `mended` the files that fix it.

import { existsSync, readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';

/** Contents by their paths in the project. */
export type ProjectFiles = Record<string, string>;

export interface RuleExample {
  readonly folder: string;
  /** The drill that shows the finding. */
  readonly command: string;
  /** The service that the finding blames. */
  readonly service: string;
  /** A part of the finding's evidence. */
  readonly evidence: string;
  readonly failing: ProjectFiles;
  readonly changed: ProjectFiles;
}

/** The first two lines of an example's scenario. */
const HEAD = /^# (netreel drill .*)\n# Evidence against (\S+): (.*)\n/;

export const withoutHead = (text: string): string => text.replace(HEAD, '');

/** `root` is the folder of the checkout or the installed package. */
export function readRuleExample(root: string, id: string): RuleExample {
  const folder = join(root, 'examples', 'rules', id);
  // The example of an upgrade has its old version in `old/`.
  const failing = { ...filesIn(folder, 'old/'), ...filesIn(folder) };
  const [, command = '', service = '', evidence = ''] = HEAD.exec(failing['netreel.yaml'] ?? '') ?? [];
  return { folder, command, service, evidence, failing, changed: filesIn(join(folder, 'mended')) };
}

function filesIn(folder: string, inner = ''): ProjectFiles {
  const entries = existsSync(join(folder, inner)) ? readdirSync(join(folder, inner), { withFileTypes: true }) : [];
  const names = entries.filter((entry) => entry.isFile()).map(({ name }) => inner + name);
  return Object.fromEntries(names.map((name) => [name, readFileSync(join(folder, name), 'utf8')]));
}

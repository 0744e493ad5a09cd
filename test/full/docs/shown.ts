// Compares what a command printed with what a page shows.

import { transcriptOf } from '../../support/markdown.js';

/**
 * Numbers, ids, dates and the widths of columns differ between runs and builds. The second run of one second has a
 * further number in its name.
 */
const normalised = (text: string): string =>
  text
    .trim()
    .replace(/(-\d{8}-\d{6})-\d+\b/g, '$1')
    .replace(/\b(?=[a-z]*\d)[0-9a-z]{8,}\b/g, '#')
    .replace(/\d+/g, '#')
    .replace(/ +/g, ' ')
    .replace(/ ?\n ?/g, '\n');

const literal = (text: string): string => text.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&');

/** Expects the whole output to be as shown, where `…` stands for any text. */
export function expectShown(output: string, shown: string): void {
  const parts = normalised(shown)
    .split(/\s*…\s*/)
    .map(literal);
  expect(normalised(output)).toMatch(new RegExp(`^${parts.join('[^]*')}$`));
}

/** Expects the output that README.md shows for this use. */
export function expectAsInReadme(output: string, use: 'experiment' | 'search' | 'history'): void {
  expectShown(output, transcriptOf('README.md', `console ${use}`)[0]![1]);
}

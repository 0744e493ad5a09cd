// Fits text into a plot. An SVG does not wrap text by itself.

import { format } from 'echarts';
import { xmlCharacters } from '../markup.js';

export const FONT = 'Helvetica, Arial, sans-serif';

export const plain = (text: string): string => xmlCharacters(text).replace(/\s+/g, ' ');

/** ECharts estimates widths for Arial. A viewer without that font may use one that is a fifth wider. */
export const textWidth = (text: string, fontSize: number): number =>
  1.2 * format.getTextRect(text, `${fontSize}px ${FONT}`).width;

/** The last row ends in dots if text is left. */
export function wrapped(text: string, width: number, fontSize: number, rowsMax: number): string[] {
  const rows: string[] = [];
  let rest = plain(text).trim();
  while (rest !== '' && rows.length < rowsMax - 1) {
    const start = fittingStart(rest, width, fontSize);
    const row = start === rest || !start.includes(' ') ? start : start.slice(0, start.lastIndexOf(' '));
    rows.push(row);
    rest = rest.slice(row.length).trim();
  }
  return rest === '' ? rows : [...rows, shortened(rest, width, fontSize)];
}

export function shortened(text: string, width: number, fontSize: number): string {
  const whole = plain(text);
  return fittingStart(whole, width, fontSize) === whole ? whole : `${fittingStart(whole, width - fontSize, fontSize)}…`;
}

/** At least one character. */
function fittingStart(text: string, width: number, fontSize: number): string {
  let [start, used] = ['', 0];
  for (const character of text) {
    used += textWidth(character, fontSize);
    if (used > width && start !== '') break;
    start += character;
  }
  return start;
}

// A plot is drawn in light colours, so that it can be saved as it is. A dark page replaces them by CSS.

export const PAPER = '#ffffff';
export const TEXT = '#18212c';
export const MUTED = '#566272';
export const GRID = '#e3e7ed';
export const FAULT = '#8a5600';
export const FAILURE = '#b62a25';

const DARK_LINES = {
  '#175bc9': '#6cabff',
  '#d9730d': '#ffa94d',
  '#12855a': '#55c98f',
  '#8b46c7': '#c79bf2',
  '#1a9fb8': '#66d9e8',
  '#cf4690': '#f791c4',
  '#85851a': '#d0d060',
  '#4b5563': '#c3cad4',
};
export const LINE_COLOURS = Object.keys(DARK_LINES);

export const DARK_COLOURS = {
  ...DARK_LINES,
  [PAPER]: 'var(--panel)',
  [TEXT]: 'var(--text)',
  [MUTED]: 'var(--muted)',
  [GRID]: 'var(--line)',
  [FAULT]: 'var(--warn)',
  [FAILURE]: 'var(--bad)',
};

// Draws a plot as a standalone SVG. `deploy/bootstrap/echarts.mjs` lists the parts of ECharts that are bundled.

import { type LineSeriesOption, init } from 'echarts';
import { scaleFor } from '@netreel/views';
import { arrowLevels, dodged } from './bars.js';
import { FAILURE, FAULT, GRID, LINE_COLOURS, MUTED, PAPER, TEXT } from './colours.js';
import { BAND_OPACITY, type LineStyle, lineSeries, lineStyle } from './line-series.js';
import { type Axis, type Band, PLOT_WIDTH, type Plot } from './plot.js';
import { FONT, plain, shortened, textWidth, wrapped } from './text.js';

const MARGIN = 16;
/** From the bottom of the grid to the legend. */
const AXIS_HEIGHT = 56;
const GRID_HEIGHT = 214;
const STACKED_GRID_HEIGHT = 90;
const LEGEND_ROW = 20;
const LEGEND_ICON = 40;
const TEXT_ROW = 15;
const FAULT_LABEL_ROWS = 8;
const NOTE_ROWS_MAX = 5;

export function plotSvg(plot: Plot, width = PLOT_WIDTH): string {
  const { y, faults = [], outages = [] } = plot;
  const innerWidth = width - 2 * MARGIN;
  const gridHeight = plot.isStacked ? STACKED_GRID_HEIGHT : GRID_HEIGHT;
  const { lines, axis: x } = dodged(plot.lines, plot.x);
  const arrows = arrowLevels(lines, y);
  const head = textRows(headOf(plot, innerWidth), 14);
  const top = head.bottom + 22;
  const legend = legendOf(plot, top + gridHeight + AXIS_HEIGHT, innerWidth);
  const foot = textRows(footOf(plot, innerWidth), legend.bottom);
  const height = foot.bottom + 8;
  const xs = plot.lines.flatMap(({ points }) => points.map(([value]) => value));
  const ys = lines.flatMap(({ points }) => points.map(([, value]) => value ?? 0));
  const shareOf = shareOnAxis(x, xs);
  const styles = lines.map(({ isFailure }, place): LineStyle => ({
    ...lineStyle(place),
    shareOf,
    color: isFailure ? FAILURE : LINE_COLOURS[place % LINE_COLOURS.length]!,
  }));
  const chart = init(null, null, { renderer: 'svg', ssr: true, width, height });
  try {
    chart.setOption({
      animation: false,
      backgroundColor: PAPER,
      textStyle: { fontFamily: FONT },
      title: [...head.titles, ...foot.titles],
      legend: legend.entries,
      grid: { left: 76, right: 36, top, height: gridHeight },
      xAxis: { ...axisOption(x, xs, innerWidth - 100), scale: true, nameGap: 30 },
      // The hidden second axis places the crosses of missing values.
      yAxis: [
        { ...axisOption(y, ys, gridHeight + 36), nameGap: 42, ...(plot.isStacked && { splitNumber: 2 }) },
        { show: false, min: 0, max: 1 },
      ],
      series: [
        ...lines.flatMap((line, place) => lineSeries(line, `line ${place}`, styles[place]!, arrows)),
        { name: 'band', color: MUTED },
        faultSeries(faults),
        ...(outages.length > 0 ? [outageSeries(outages)] : []),
      ].map((series) => ({ ...series, type: 'line', silent: true, emphasis: { disabled: true } })),
    });
    return chart.renderToSVGString();
  } finally {
    chart.dispose();
  }
}

function shareOnAxis({ isLogarithmic }: Axis, values: readonly number[]): (value: number) => number {
  const scaled = isLogarithmic ? Math.log : Number;
  const least = scaled(values.reduce((a, b) => Math.min(a, b), Infinity));
  const most = scaled(values.reduce((a, b) => Math.max(a, b), -Infinity));
  return (value) => (most > least ? (scaled(value) - least) / (most - least) : 0.5);
}

interface TextRow {
  readonly text: string;
  readonly color: string;
  readonly fontSize: number;
  readonly isBold?: boolean;
}

/** A narrow plot has more rows, so that it cuts no more of a text than a wide one. */
const rowsOf = (text: string, width: number, fontSize: number, wideRowsMax: number): string[] =>
  wrapped(text, width, fontSize, wideRowsMax * Math.round(PLOT_WIDTH / width));

const headOf = ({ title, subtitle = '' }: Plot, width: number): TextRow[] => [
  ...rowsOf(title, width, 16, 3).map((text) => ({ text, color: TEXT, fontSize: 15, isBold: true })),
  ...rowsOf(subtitle, width, 12, 3).map((text) => ({ text, color: MUTED, fontSize: 12 })),
];

const footOf = ({ faults = [], notes = [] }: Plot, width: number): TextRow[] => [
  ...faults
    .slice(0, FAULT_LABEL_ROWS)
    .flatMap(({ label }, place) => rowsOf(`${place + 1}: ${label}`, width, 12, 1))
    .map((text) => ({ text, color: FAULT, fontSize: 12 })),
  ...notes.flatMap((note) =>
    rowsOf(note, width, 11, NOTE_ROWS_MAX).map((text) => ({ text, color: TEXT, fontSize: 11 })),
  ),
];

function textRows(rows: readonly TextRow[], top: number): { titles: object[]; bottom: number } {
  let bottom = top;
  const titles = rows.map(({ text, color, fontSize, isBold }) => {
    const textStyle = { color, fontSize, fontWeight: isBold ? 'bold' : 'normal' };
    const title = { text, left: MARGIN, top: bottom, padding: 0, textStyle };
    bottom += TEXT_ROW + 1.5 * (fontSize - 11);
    return title;
  });
  return { titles, bottom: Math.ceil(bottom) };
}

function legendOf({ lines, bandName }: Plot, top: number, width: number): { entries: object[]; bottom: number } {
  const band = { name: 'band', icon: 'rect', itemStyle: { opacity: 1.5 * BAND_OPACITY } };
  const items = [
    ...lines.map(({ name, shape }, place) => ({
      text: name,
      item: { name: `line ${place}`, itemStyle: { opacity: shape?.endsWith('dots') ? 1 : 0 } },
    })),
    { text: bandName ?? '', item: band },
  ].filter(({ text }) => text !== '');
  const widest = Math.max(0, ...items.map(({ text }) => textWidth(plain(text), 12)));
  const columnWidth = Math.min(width, LEGEND_ICON + 16 + widest);
  const columns = Math.floor(width / columnWidth);
  let [rowTop, bottom] = [top, top];
  const entries = items.map(({ text, item }, place) => {
    const rows = rowsOf(text, width - LEGEND_ICON - 8, 12, 3);
    if (place % columns === 0) rowTop = bottom;
    bottom = rowTop + LEGEND_ROW + (rows.length - 1) * 12;
    return {
      data: [item],
      formatter: () => rows.join('\n'),
      left: MARGIN + (place % columns) * columnWidth,
      top: rowTop,
      padding: 0,
      selectedMode: false,
      itemWidth: LEGEND_ICON,
      itemHeight: 10,
      textStyle: { color: TEXT },
    };
  });
  return { entries, bottom };
}

function axisOption(axis: Axis, values: readonly number[], length: number): object {
  const { label, unit, isLogarithmic, categories, ticks, tickLabels, range } = axis;
  const [factor, multiple] = scaleFor(
    values.reduce((most, value) => Math.max(most, Math.abs(value)), 0),
    unit,
  );
  const notes = [multiple.replace(/^\//, '1/'), isLogarithmic && !tickLabels && 'log scale'].filter(Boolean).join(', ');
  const axisLabel = { color: MUTED, hideOverlap: true };
  const common = {
    name: axisName(label, notes, length),
    nameLocation: 'middle',
    nameTextStyle: { color: MUTED },
    axisLine: { onZero: false, lineStyle: { color: GRID } },
    splitLine: { show: tickLabels !== undefined || (!ticks && !categories), lineStyle: { color: GRID } },
  };
  if (categories) {
    const width = Math.max(60, length / categories.length);
    return {
      ...common,
      type: 'value',
      min: -0.5,
      max: categories.length - 0.5,
      axisTick: { show: false },
      axisLabel: {
        ...axisLabel,
        customValues: [...categories.keys()],
        formatter: (place: number) => plain(categories[place] ?? ''),
        width,
        overflow: 'breakAll',
      },
    };
  }
  return {
    ...common,
    type: isLogarithmic ? 'log' : 'value',
    minInterval: !isLogarithmic && values.every(Number.isInteger) ? 1 : 0,
    min: range?.[0],
    max: range?.[1],
    axisTick: { customValues: ticks },
    axisLabel: {
      ...axisLabel,
      customValues: ticks,
      formatter: (value: number) =>
        tickLabels?.[ticks!.indexOf(value)] ?? String(Number((value / factor).toPrecision(12))),
    },
  };
}

/** A long name takes two rows, and keeps its unit. */
function axisName(label: string, notes: string, width: number): string {
  const unit = notes && ` (${plain(notes)})`;
  if (textWidth(plain(label) + unit, 12) <= width) return plain(label) + unit;
  const rows = wrapped(label, width, 12, 2);
  return `${rows[0]!}\n${shortened(rows[1] ?? '', width - textWidth(unit, 12), 12)}${unit}`;
}

function faultSeries(faults: readonly Band[]): LineSeriesOption {
  return {
    markArea: {
      silent: true,
      itemStyle: { color: '#f2b54430', borderColor: '#d99a2b90', borderWidth: 1 },
      label: { color: FAULT, fontSize: 11, distance: 2 },
      data: faults.map(({ from, until }, place) => [
        { xAxis: from, name: faultNumbers(faults, place) },
        { xAxis: until },
      ]),
    },
  };
}

const outageSeries = (outages: readonly Band[]): LineSeriesOption => ({
  markArea: {
    silent: true,
    itemStyle: { color: FAILURE, opacity: 0.15 },
    data: outages.map(({ from, until }) => [{ xAxis: from }, { xAxis: until }]),
  },
});

/** Faults with the same span share the label of the first. */
function faultNumbers(faults: readonly Band[], place: number): string {
  const { from, until } = faults[place]!;
  const isNear = (other: Band): boolean =>
    Math.abs(other.from - from) + Math.abs(other.until - until) <= (until - from) / 10;
  const numbers = faults.slice(0, FAULT_LABEL_ROWS).flatMap((other, index) => (isNear(other) ? index + 1 : []));
  return numbers[0] === place + 1 ? numbers.join(', ') : '';
}

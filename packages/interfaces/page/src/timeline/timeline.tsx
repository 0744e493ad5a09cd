// The timeline: faults, how much happened when, and the moment, which can be dragged.

import { effect } from '@preact/signals';
import { useEffect, useRef } from 'preact/hooks';
import type { Density } from '@netreel/console';
import { askOf, backend } from '../data/backend.js';
import { type Colours, FONT, coloursOf, write } from '../map/drawing.js';
import { isNeededFault } from '@netreel/views/browser';
import { faultText } from '../view/faults.js';
import { step } from './player.js';
import { seen, zoomTime } from './span.js';
import { localMs, momentText, outageText } from '../view/replay.js';
import { at, compared, faults, follow, go, isDark, replay, run } from '../view/state.js';
import { type Word, language, t } from '../words/words.js';

/** From left to right: names of the lanes, then time. */
const SIDE = 84;
const MARGIN = 12;
const TOP = 20;
const LANE = 14;
const FAULT = 19;
/** The timeline grows for more rows of faults than it has room for. Beyond the most, they get thinner. */
const FAULT_ROWS = { usual: 2, most: 6 };
/** Faults that strike once within this time get a row each. */
const AT_ONCE_NS = 50_000_000;
const TEXT_HEIGHT = 11;
const PART_PIXELS = 3;
/** Room for the text beside a tick. */
const TICK_TEXT = 36;

const CLOCK_TICKS_NS = [1, 2, 5, 10, 30, 60, 120, 300, 600, 1800, 3600, 7200, 21_600, 86_400].map((each) => each * 1e9);

interface Bar {
  readonly from: number;
  readonly until: number;
  /** When the next bar of its row begins. */
  readonly next: number;
  readonly text: string;
  readonly colour: string;
}

export function Timeline() {
  const canvas = useRef<HTMLCanvasElement>(null);
  useEffect(() => {
    const drawn = new DrawnTimeline(canvas.current!);
    return () => drawn.end();
  }, []);
  const keys: Readonly<Record<string, (event: KeyboardEvent) => void>> = {
    ArrowRight: ({ shiftKey }) => (shiftKey ? go(at.value + 1e9) : step(1)),
    ArrowLeft: ({ shiftKey }) => (shiftKey ? go(at.value - 1e9) : step(-1)),
    Home: () => go(0),
    End: () => (run.value?.isLive === true ? follow() : go(run.value?.end ?? 0)),
  };
  return (
    <>
      <canvas
        class="timeline"
        ref={canvas}
        tabIndex={0}
        role="slider"
        aria-label={t('moment')}
        aria-valuemin={0}
        aria-valuemax={(run.value?.end ?? 0) / 1e9}
        aria-valuenow={at.value / 1e9}
        aria-valuetext={momentText(at.value)}
        onKeyDown={(event) => {
          const act = keys[event.key];
          if (act === undefined) return;
          event.preventDefault();
          event.stopPropagation();
          act(event);
        }}
      />
      {compared.value !== undefined && <Mark moment={compared.value} isBaseline />}
      <Mark moment={at.value} />
    </>
  );
}

/** An element above the canvas, which is then not drawn again with each frame. */
function Mark({ moment, isBaseline = false }: { readonly moment: number; readonly isBaseline?: boolean }) {
  const [from, to] = seen();
  const percent = (100 * (moment - from)) / (to - from);
  if (percent < 0 || percent > 100) return null;
  return (
    <div
      class={isBaseline ? 'mark baseline' : 'mark'}
      aria-hidden="true"
      style={{ translate: `calc(${SIDE}px + (100cqw - ${SIDE + MARGIN}px) * ${percent / 100})` }}
    >
      <b style={{ translate: `${percent > 94 ? -88 : -50}%` }}>{momentText(moment)}</b>
    </div>
  );
}

class DrawnTimeline {
  private readonly context: CanvasRenderingContext2D;
  private density: Density = {};
  /** What the density was last asked for. */
  private asked = '';
  private readonly size: ResizeObserver;
  private readonly effects: (() => void)[];

  constructor(private readonly canvas: HTMLCanvasElement) {
    this.context = canvas.getContext('2d')!;
    this.size = new ResizeObserver(() => {
      void this.load();
      this.draw();
    });
    this.size.observe(canvas);
    this.effects = [
      effect(() => {
        void run.value;
        seen();
        void this.load();
      }),
      effect(() => {
        for (const each of [run, faults, language]) void each.value;
        seen();
        this.draw();
      }),
      effect(() => {
        void isDark.value;
        queueMicrotask(() => this.draw());
      }),
    ];
    canvas.addEventListener('pointerdown', (event) => {
      canvas.setPointerCapture(event.pointerId);
      go(this.momentOf(event));
      canvas.onpointermove = (move) => go(this.momentOf(move));
      canvas.onpointerup = () => {
        canvas.onpointermove = null;
      };
    });
    canvas.addEventListener(
      'wheel',
      (event) => {
        if (backend.isReport && !event.ctrlKey) return;
        event.preventDefault();
        zoomTime(Math.exp(event.deltaY * 0.002), this.momentOf(event));
      },
      { passive: false },
    );
  }

  end(): void {
    this.size.disconnect();
    for (const stop of this.effects) stop();
  }

  private get width(): number {
    return this.canvas.clientWidth - SIDE - MARGIN;
  }

  private x(moment: number): number {
    const [from, to] = seen();
    return SIDE + ((moment - from) / (to - from)) * this.width;
  }

  private momentOf(event: MouseEvent): number {
    const [from, to] = seen();
    const share = (event.clientX - this.canvas.getBoundingClientRect().left - SIDE) / this.width;
    return from + Math.max(0, Math.min(1, share)) * (to - from);
  }

  private async load(): Promise<void> {
    if (run.value === undefined || this.width <= 0) return;
    const [from, to] = seen();
    const parts = Math.max(50, Math.round(this.width / PART_PIXELS));
    const question = `${run.value.run} ${run.value.records} ${from} ${to} ${parts}`;
    if (question === this.asked) return;
    this.asked = question;
    try {
      this.density = await askOf<Density>(run.value.run, 'density', {
        from: Math.round(from),
        to: Math.round(to),
        parts,
      });
      this.draw();
    } catch {
      // The panels say what is wrong; here stays what was known.
      this.asked = '';
    }
  }

  private draw(): void {
    const { canvas, context } = this;
    const colours = coloursOf(canvas);
    const { clientWidth: width, clientHeight: height } = canvas;
    const ratio = devicePixelRatio;
    if (canvas.width !== width * ratio) canvas.width = width * ratio;
    if (canvas.height !== height * ratio) canvas.height = height * ratio;
    context.setTransform(ratio, 0, 0, ratio, 0, 0);
    context.clearRect(0, 0, width, height);
    context.textBaseline = 'middle';
    if (run.value === undefined || this.width <= 0) return;
    this.drawTicks(colours, height);
    this.drawLanes(colours, TOP + this.drawFaults(colours) * FAULT + 3);
  }

  private drawTicks({ line, muted }: Colours, height: number): void {
    const [from, to] = seen();
    const isClock = replay.value !== undefined;
    const least = ((to - from) / this.width) * (isClock ? 100 : 70);
    const each = (isClock && least > 1e9 && CLOCK_TICKS_NS.find((length) => length >= least)) || tickLength(least);
    const shift = isClock ? (localMs(0) % 86_400_000) * 1e6 : 0;
    for (let tick = Math.ceil((from + shift) / each) * each - shift; tick <= to; tick += each) {
      const x = this.x(tick);
      this.context.fillStyle = line;
      this.context.fillRect(x, TOP - 4, 1, height);
      if (x > SIDE + this.width - TICK_TEXT) continue;
      write(this.context, x + 4, 9, {
        text: isClock ? momentText(tick, each < 1e9 ? 3 : 0) : `${Number((tick / 1e9).toFixed(6))} s`,
        font: `11px ${FONT}`,
        colour: muted,
      });
    }
  }

  /** How many rows they took. */
  private drawFaults(colours: Colours): number {
    const { context } = this;
    write(context, 10, TOP + 8, {
      text: t(replay.value?.outages.length ? 'outages' : 'faults'),
      font: `11px ${FONT}`,
      colour: colours.muted,
    });
    const bars = replay.value?.outages.length
      ? replay.value.outages.map((each) => ({
          ...each,
          text: outageText(each),
          colour:
            each.effect.kind !== 'broken'
              ? colours.muted
              : each.effect.basis === 'predicted'
                ? colours.warn
                : colours.bad,
        }))
      : faults.value.map((each) =>
          isNeededFault(run.value!.checks, each.name, each.from)
            ? { ...each, text: `${t('cause')}: ${faultText(each)}`, colour: colours.bad }
            : { ...each, text: faultText(each), colour: colours.warn },
        );
    const rows = rowsOf(bars.map((bar) => ({ ...bar, until: bar.until ?? Infinity })));
    const shown = Math.min(FAULT_ROWS.most, Math.max(1, rows.length));
    const height = (shown * FAULT) / rows.length;
    for (const [row, some] of rows.entries()) {
      for (const [place, bar] of some.entries()) {
        const [until, next] = [Math.min(bar.until, run.value!.end), some[place + 1]?.from ?? Infinity];
        this.drawBar({ ...bar, until, next }, TOP + row * height, height, colours);
      }
    }
    const more = Math.max(0, shown - FAULT_ROWS.usual) * FAULT;
    this.canvas.closest<HTMLElement>('#page')?.style.setProperty('--more-faults', `${more}px`);
    return shown;
  }

  private drawBar({ from, until, next, text, colour }: Bar, y: number, room: number, colours: Colours): void {
    const { context } = this;
    const [left, right] = [Math.max(SIDE, this.x(from)), Math.min(SIDE + this.width, this.x(until))];
    if (right < SIDE || left > SIDE + this.width) return;
    const height = (room * (FAULT - 3)) / FAULT;
    context.fillStyle = colour;
    context.globalAlpha = 0.28;
    context.beginPath();
    context.roundRect(left, y, Math.max(3, right - left), height, 3);
    context.fill();
    context.globalAlpha = 1;
    context.fillRect(left, y, 2, height);
    if (room < TEXT_HEIGHT) return;
    // The text of a short bar runs on beside it.
    const textEnd = Math.max(right, Math.min(SIDE + this.width, this.x(next)));
    write(context, left + 7, y + height / 2 + 0.5, {
      text,
      font: `11px ${FONT}`,
      colour: colours.text,
      width: Math.max(0, textEnd - left - 10),
    });
  }

  private drawLanes({ accent, muted }: Colours, top: number): void {
    const { context } = this;
    Object.entries(this.density).forEach(([lane, counts], place) => {
      const y = top + place * LANE;
      write(context, 10, y + LANE / 2, { text: t(lane as Word), font: `11px ${FONT}`, colour: muted });
      const most = Math.log1p(Math.max(1, ...counts));
      const width = this.width / counts.length;
      const isCommand = lane === 'commands';
      context.fillStyle = isCommand ? accent : muted;
      context.globalAlpha = isCommand ? 1 : 0.55;
      counts.forEach((count, part) => {
        if (count === 0) return;
        const height = Math.max(2, (Math.log1p(count) / most) * (LANE - 3));
        context.fillRect(SIDE + part * width, y + LANE - 1 - height, Math.max(1.2, width - 0.4), height);
      });
      context.globalAlpha = 1;
    });
  }
}

/** Each bar takes the first row that is free. */
function rowsOf(bars: readonly Omit<Bar, 'next'>[]): Omit<Bar, 'next'>[][] {
  const rows: Omit<Bar, 'next'>[][] = [];
  const endOf = ({ from, until }: Omit<Bar, 'next'>): number => Math.max(until, from + AT_ONCE_NS);
  for (const bar of bars) {
    const row = rows.find((some) => endOf(some.at(-1)!) <= bar.from);
    if (row === undefined) rows.push([bar]);
    else row.push(bar);
  }
  return rows;
}

/** 1, 2 or 5 times a power of ten, and at least so long. */
function tickLength(least: number): number {
  const power = 10 ** Math.floor(Math.log10(Math.max(1, least)));
  return power * ([1, 2, 5].find((factor) => factor * power >= least) ?? 10);
}

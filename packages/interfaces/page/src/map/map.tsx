// The map: what stands still on one canvas, traffic on another above it.

import { computed, effect, untracked } from '@preact/signals';
import { useEffect, useRef } from 'preact/hooks';
import { backend } from '../data/backend.js';
import { isCutting, partition, sides } from '../inspector/command.js';
import { changedPlaces } from '../inspector/comparison.js';
import { type Colours, type View, ZOOM_KEYS, begin, coloursOf } from './drawing.js';
import { calls, showsCalls } from '../view/calls.js';
import { drawCalls } from './draw-calls.js';
import { type Picture, drawHosts } from './draw-hosts.js';
import { activeFaults, faultsByHost, lossText } from '../view/faults.js';
import { linkRowsNow, roomForLinks } from '../view/links.js';
import { played } from '../view/played.js';
import { type Box, type Layout, layoutOf } from './layout.js';
import {
  type Selection,
  flows,
  hosts,
  isDark,
  nameOf,
  otherRun,
  playing,
  run,
  search,
  selected,
  showsInner,
  tracedWays,
} from '../view/state.js';
import { Traffic } from './traffic.js';
import { language, t } from '../words/words.js';

const MARGIN = 16;
const LARGEST = 1.3;
/** A press that moves less is a click. */
const CLICK_PIXELS = 4;
const REDUCED_MOTION = matchMedia('(prefers-reduced-motion: reduce)');

interface Stroke {
  readonly from: readonly [x: number, y: number];
  readonly to: readonly [x: number, y: number];
}

/** Changes when something is there that never was: places are worked out anew. */
const layoutKey = computed(() =>
  [run.value, otherRun.value].map((each) => `${each?.run} ${each?.history.everVersion}`).join(),
);

const summary = computed(
  () =>
    `${t('hosts')}: ${hosts.value.size}, ${t('faults')}: ${activeFaults.value.length}, `
    + `${t('lost')}: ${flows.value.reduce((sum, flow) => sum + (flow.lost === '' ? 0 : flow.count), 0)}`,
);

export function MapView() {
  const box = useRef<HTMLElement>(null);
  const still = useRef<HTMLCanvasElement>(null);
  const moving = useRef<HTMLCanvasElement>(null);
  useEffect(() => {
    const drawn = new DrawnMap(box.current!, still.current!, moving.current!);
    return () => drawn.end();
  }, []);
  return (
    <section
      class={isCutting.value ? 'map cutting' : 'map'}
      ref={box}
      tabIndex={0}
      aria-label={`${t('map')}. ${t('mapKeys')}`}
    >
      <canvas ref={still} role="img" aria-label={summary.value} />
      <canvas ref={moving} aria-hidden="true" />
    </section>
  );
}

class DrawnMap {
  private readonly traffic = new Traffic();
  private readonly ground: CanvasRenderingContext2D;
  private readonly air: CanvasRenderingContext2D;
  private layout: Layout | undefined;
  private drawn: Picture | undefined;
  private view: View = { scale: 1, x: 0, y: 0 };
  private colours: Colours;
  /** Until the user moves the map it fills its place. */
  private isFitted = true;
  private hasEnded = false;
  private stroke: Stroke | undefined;
  private readonly size = new ResizeObserver(() => this.arrange());
  private readonly effects: (() => void)[];

  constructor(
    private readonly box: HTMLElement,
    private readonly still: HTMLCanvasElement,
    private readonly moving: HTMLCanvasElement,
  ) {
    // Without a GPU, blending a transparent canvas costs more than drawing on it.
    this.ground = still.getContext('2d', { alpha: false })!;
    this.air = moving.getContext('2d')!;
    this.colours = coloursOf(box);
    this.size.observe(box);
    this.listen();
    this.effects = [
      effect(() => {
        void [layoutKey.value, played.value.length, showsInner.value, language.value];
        untracked(() => this.arrange());
      }),
      effect(() => {
        void isDark.value;
        queueMicrotask(() => {
          this.colours = coloursOf(box);
          this.draw();
        });
      }),
      effect(() => {
        for (const each of [hosts, selected, search, changedPlaces, sides, faultsByHost, linkRowsNow]) void each.value;
        untracked(() => this.drawStill());
      }),
      effect(() => {
        for (const each of [flows, selected, tracedWays, calls, showsCalls]) void each.value;
        untracked(() => this.setTraffic());
      }),
      effect(() => {
        if (playing.value) requestAnimationFrame((now) => this.tick(now));
        else this.drawAir();
      }),
      effect(() => {
        if (sides.value === undefined) {
          this.stroke = undefined;
          this.drawAir();
        }
      }),
    ];
  }

  end(): void {
    this.hasEnded = true;
    this.size.disconnect();
    for (const stop of this.effects) stop();
  }

  private arrange(): void {
    const { clientWidth: width, clientHeight: height } = this.box;
    for (const canvas of [this.still, this.moving]) {
      canvas.width = width * devicePixelRatio;
      canvas.height = height * devicePixelRatio;
    }
    if (run.value === undefined || width === 0) return this.draw();
    const histories = [run.value, otherRun.value].flatMap((each) => each?.history ?? []);
    this.layout = layoutOf(run.value.nodes, histories, showsInner.value, { width, height }, roomForLinks);
    if (this.isFitted) this.fit();
    this.setTraffic();
    this.draw();
  }

  private fit(): void {
    const { clientWidth: width, clientHeight: height } = this.box;
    const { layout } = this;
    if (layout === undefined) return;
    const scale = Math.min(LARGEST, (width - 2 * MARGIN) / layout.width, (height - 2 * MARGIN) / layout.height);
    this.view = { scale, x: (width - layout.width * scale) / 2, y: Math.max(12, (height - layout.height * scale) / 2) };
  }

  private setTraffic(): void {
    if (this.layout === undefined) return;
    const showsFlows = tracedWays.value === undefined && !showsCalls.value;
    this.traffic.set(showsFlows ? flows.value : [], this.layout, lossText, selected.value?.node);
    this.traffic.setWays(tracedWays.value ?? [], this.layout);
    if (!this.isAnimated) this.drawAir();
  }

  private draw(): void {
    this.drawn = undefined;
    this.drawStill();
    this.drawAir();
  }

  private drawStill(): void {
    if (this.layout === undefined) return begin(this.ground, this.view, this.colours.ground);
    const picture = {
      layout: this.layout,
      hosts: hosts.value,
      search: search.value.trim(),
      changed: changedPlaces.value,
      selected: selected.value,
      faults: faultsByHost.value,
      linksOf: linkRowsNow.value,
      sides: sides.value,
    };
    drawHosts(this.ground, this.view, this.colours, picture, this.drawn);
    this.drawn = picture;
  }

  /** Among hundreds of hosts, moving dots would only hide the tiles. */
  private get isAnimated(): boolean {
    return playing.peek() && this.layout?.detail !== 'tiles' && !REDUCED_MOTION.matches;
  }

  private drawAir(nowMs = 0): void {
    this.traffic.draw(this.air, this.view, this.colours, nowMs, this.isAnimated);
    const { edges } = calls.peek();
    if (edges !== null && this.layout !== undefined) drawCalls(this.air, edges, this.layout, this.colours);
    if (this.stroke === undefined) return;
    this.air.setTransform(devicePixelRatio, 0, 0, devicePixelRatio, 0, 0);
    this.air.strokeStyle = this.colours.bad;
    this.air.lineWidth = 2.5;
    this.air.setLineDash([8, 6]);
    this.air.beginPath();
    this.air.moveTo(...this.stroke.from);
    this.air.lineTo(...this.stroke.to);
    this.air.stroke();
    this.air.setLineDash([]);
  }

  private tick(nowMs: number): void {
    if (!this.isAnimated || this.hasEnded) return;
    this.drawAir(nowMs);
    requestAnimationFrame((next) => this.tick(next));
  }

  private listen(): void {
    const { moving } = this;
    moving.addEventListener(
      'wheel',
      (event) => {
        // In a report the wheel scrolls the page.
        if (backend.isReport && !event.ctrlKey) return;
        event.preventDefault();
        this.zoom(Math.exp(-event.deltaY * 0.0016), this.pointOf(event));
      },
      { passive: false },
    );
    moving.addEventListener('dblclick', () => this.showAll());
    this.box.addEventListener('keydown', (event) => this.pressKey(event));
    moving.addEventListener('pointerdown', (event) => this.press(event));
    // From far away the names are too small to draw.
    moving.addEventListener('pointermove', (event) => {
      const place = this.placeAt(this.pointOf(event));
      moving.title = place === undefined ? '' : `${nameOf(place.node)} ${place.container}`;
    });
  }

  private showAll(): void {
    this.isFitted = true;
    this.fit();
    this.draw();
  }

  private pressKey({ key, ctrlKey, metaKey }: KeyboardEvent): void {
    const factor = ZOOM_KEYS[key];
    if (factor === undefined || ctrlKey || metaKey) return;
    if (factor === 0) return this.showAll();
    const [x, y] = [this.box.clientWidth / 2, this.box.clientHeight / 2];
    const card = this.layout?.cards.find(({ node }) => node === selected.value?.node);
    const { scale } = this.view;
    if (card !== undefined)
      this.view = { scale, x: x - (card.x + card.width / 2) * scale, y: y - (card.y + card.height / 2) * scale };
    this.zoom(factor, [x, y]);
  }

  private placeAt([x, y]: readonly [number, number]): Selection | undefined {
    const { layout, view } = this;
    return layout && placeUnder(layout, (x - view.x) / view.scale, (y - view.y) / view.scale);
  }

  private pointOf(event: MouseEvent): readonly [number, number] {
    const { left, top } = this.box.getBoundingClientRect();
    return [event.clientX - left, event.clientY - top];
  }

  private zoom(factor: number, [x, y]: readonly [number, number]): void {
    const { view } = this;
    const scale = Math.max(0.05, Math.min(4, view.scale * factor));
    const by = scale / view.scale;
    this.view = { scale, x: x - (x - view.x) * by, y: y - (y - view.y) * by };
    this.isFitted = false;
    this.draw();
  }

  /** A click selects; a drag moves the map, or draws the line of a cut. */
  private press(down: PointerEvent): void {
    const { moving, layout } = this;
    if (layout === undefined) return;
    moving.setPointerCapture(down.pointerId);
    const from = this.pointOf(down);
    const before = this.view;
    let isDrag = false;
    moving.onpointermove = (event) => {
      const to = this.pointOf(event);
      isDrag ||= Math.hypot(to[0] - from[0], to[1] - from[1]) > CLICK_PIXELS;
      if (!isDrag) return;
      if (isCutting.value) {
        this.stroke = { from, to };
        partition(hostsBeside(layout, this.view, this.stroke));
        this.drawAir();
      } else {
        this.view = { ...before, x: before.x + to[0] - from[0], y: before.y + to[1] - from[1] };
        this.isFitted = false;
        this.draw();
      }
    };
    moving.onpointerup = () => {
      moving.onpointermove = moving.onpointerup = null;
      if (isDrag) isCutting.value = false;
      else selected.value = this.placeAt(from);
    };
  }
}

function placeUnder({ cards }: Layout, x: number, y: number): Selection | undefined {
  const isIn = (box: Box): boolean => x >= box.x && y >= box.y && x <= box.x + box.width && y <= box.y + box.height;
  const card = cards.find(isIn);
  const container = card?.sections.flatMap(({ places }) => [...places]).find(([, place]) => isIn(place))?.[0] ?? '';
  return card === undefined ? undefined : { node: card.node, container };
}

/** Hosts on either side of a line; undefined when all are on one. */
function hostsBeside(
  { cards }: Layout,
  view: View,
  { from: [x1, y1], to: [x2, y2] }: Stroke,
): readonly (readonly string[])[] | undefined {
  const found: [string[], string[]] = [[], []];
  for (const { name, x, y, width, height } of cards) {
    const [centreX, centreY] = [(x + width / 2) * view.scale + view.x, (y + height / 2) * view.scale + view.y];
    found[(x2 - x1) * (centreY - y1) - (y2 - y1) * (centreX - x1) > 0 ? 0 : 1].push(name);
  }
  return found.some((side) => side.length === 0) ? undefined : found;
}

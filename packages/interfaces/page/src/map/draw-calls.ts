// The calls between services as arrows on the map, each with its rate, its failed share and its latency.

import type { CallEdge } from '@netreel/views';
import { serviceOf } from '../data/run-history.js';
import { edgeFigures } from '../view/calls.js';
import { type Colours, FONT, outline } from './drawing.js';
import { type Obstacle, labelBox } from './label-place.js';
import type { Box, Layout } from './layout.js';
import type { Point } from './path.js';

/** Only the busiest are drawn, since more are a tangle. */
const EDGES_MAX = 30;
const BEND = 46;
const HEAD = 8;
const LABEL_HEIGHT = 17;

export function drawCalls(
  context: CanvasRenderingContext2D,
  edges: readonly CallEdge[],
  layout: Layout,
  colours: Colours,
): void {
  const busiest = edges.toSorted((a, b) => b.callsPerSecond - a.callsPerSecond).slice(0, EDGES_MAX);
  const taken: Obstacle[] = [...layout.cards];
  const arrows = busiest.flatMap((edge) => {
    const [from, to] = [boxOf(layout, edge.from), boxOf(layout, edge.to)];
    const colour = edge.failedShare > 0 ? colours.bad : colours.accent;
    return from && to && edge.from.name !== edge.to.name
      ? { edge, colour, middle: drawArrow(context, from, to, colour) }
      : [];
  });
  context.font = `600 11.5px ${FONT}`;
  for (const { edge, colour, middle } of arrows) {
    const label = `${edge.from.name} → ${edge.to.name}: ${edgeFigures(edge)}`;
    const width = context.measureText(label).width + 10;
    const box = labelBox(middle, [middle[0] - width / 2], width, LABEL_HEIGHT, taken);
    taken.push(box);
    [context.fillStyle, context.strokeStyle, context.lineWidth] = [colours.panel, colour, 1];
    outline(context, box, 4);
    context.fill();
    context.stroke();
    context.fillStyle = colour;
    context.fillText(label, box.x + 5, box.y + 9);
  }
}

/** A party without a place of its own stands at the title of its host. */
function boxOf({ cards, head }: Layout, { name, node, container }: CallEdge['from']): Box | undefined {
  const own = cards.find((card) => card.name === node);
  const places = (own ? [own] : cards).flatMap(({ sections }) => sections.flatMap((section) => [...section.places]));
  const isOwn = (place: string): boolean =>
    place === (container ?? name) || container?.startsWith(`${serviceOf(place)}.`) === true;
  return places.find(([place]) => isOwn(place))?.[1] ?? (own && { ...own, height: head });
}

/** Returns the arrow's middle. Within one host it leaves and comes back on the right. */
function drawArrow(context: CanvasRenderingContext2D, from: Box, to: Box, colour: string): Point {
  const side = Math.abs(to.x - from.x) < from.width ? 0 : Math.sign(to.x - from.x);
  const start: Point = [from.x + (side < 0 ? 0 : from.width), from.y + from.height / 2];
  const end: Point = [to.x + (side > 0 ? 0 : to.width), to.y + to.height / 2];
  const [x, y] = [(start[0] + end[0]) / 2 + (side === 0 ? BEND : 0), (start[1] + end[1]) / 2 + side * BEND];
  const angle = Math.atan2(end[1] - y, end[0] - x);
  [context.strokeStyle, context.lineWidth] = [colour, 1.8];
  context.beginPath();
  context.moveTo(...start);
  context.quadraticCurveTo(x, y, ...end);
  for (const turn of [-0.45, 0.45]) {
    context.moveTo(...end);
    context.lineTo(end[0] - HEAD * Math.cos(angle + turn), end[1] - HEAD * Math.sin(angle + turn));
  }
  context.stroke();
  return [(start[0] + 2 * x + end[0]) / 4, (start[1] + 2 * y + end[1]) / 4];
}

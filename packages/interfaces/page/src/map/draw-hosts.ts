// Hosts with their networks and containers, as they are at a moment. Drawn when that picture changes.

import { type Colours, FONT, NUMBERS, type View, begin, outline, tint, write } from './drawing.js';
import type { HostView } from '../data/host-history.js';
import { type Box, type Card, LINK_HEIGHT, type Layout, type Section } from './layout.js';
import type { LinkRow } from '../view/links.js';
import { type Occupant, occupantsOf } from '../data/occupants.js';
import { APART } from '../data/run-history.js';
import type { Selection } from '../view/state.js';
import { t } from '../words/words.js';

export interface Picture {
  readonly layout: Layout;
  readonly hosts: ReadonlyMap<number, HostView>;
  /** `HOST/PLACE` of those that differ from what the moment is compared with. */
  readonly changed?: ReadonlySet<string> | undefined;
  /** By host; '' is for all. */
  readonly faults: ReadonlyMap<string, string>;
  readonly linksOf: (node: number) => readonly LinkRow[];
  readonly selected?: Selection | undefined;
  readonly search: string;
  /** Hosts on both sides of a line that is being drawn. */
  readonly sides?: readonly (readonly string[])[] | undefined;
}

const FAR: Readonly<Record<Layout['detail'], number>> = { full: 0.5, names: 0.62, tiles: Infinity };

/** In a place that is empty at the moment only the name is written. */
const ABSENT: Occupant = { status: '', address: '', ports: '' };

/** Around a card, for its outline. */
const CARD_MARGIN = 3.5;

/** `drawn`: what the canvas shows, in the same view and colours. Of many hosts only those that differ are drawn. */
export function drawHosts(
  context: CanvasRenderingContext2D,
  view: View,
  colours: Colours,
  picture: Picture,
  drawn?: Picture,
): void {
  const { layout } = picture;
  const isNear = view.scale > FAR[layout.detail];
  const painter = new HostPainter(context, view, colours, picture, isNear);
  const keys = Object.keys(picture) as (keyof Picture)[];
  // Clearing a card would also clear a part of its site's frame.
  if (
    !isNear
    && layout.sites.length === 0
    && drawn !== undefined
    && keys.every((key) => key === 'hosts' || picture[key] === drawn[key])
  ) {
    for (const card of layout.cards) {
      if (picture.hosts.get(card.node) === drawn.hosts.get(card.node)) continue;
      context.fillStyle = colours.ground;
      context.fillRect(
        card.x - CARD_MARGIN,
        card.y - CARD_MARGIN,
        card.width + 2 * CARD_MARGIN,
        card.height + 2 * CARD_MARGIN,
      );
      painter.draw(card);
    }
    return;
  }
  begin(context, view, colours.ground);
  for (const site of layout.sites) painter.site(site);
  if (isNear) {
    for (const band of layout.bands) {
      context.fillStyle = tint(band.hue, colours, 0.1);
      outline(context, band, 6);
      context.fill();
    }
  }
  const { width, height } = context.canvas;
  const ratio = devicePixelRatio;
  for (const card of layout.cards) {
    const [left, top] = [card.x * view.scale + view.x, card.y * view.scale + view.y];
    const isSeen =
      left < width / ratio
      && top < height / ratio
      && left + card.width * view.scale > 0
      && top + card.height * view.scale > 0;
    if (isSeen) painter.draw(card);
  }
}

class HostPainter {
  constructor(
    private readonly context: CanvasRenderingContext2D,
    private readonly view: View,
    private readonly colours: Colours,
    private readonly picture: Picture,
    private readonly isNear: boolean,
  ) {}

  draw(card: Card): void {
    const host = this.picture.hosts.get(card.node);
    const fault = [card.name, ''].flatMap((name) => this.picture.faults.get(name) ?? []).join(', ') || undefined;
    this.frame(card, host, fault);
    if (this.isNear) this.title(card, host, fault);
    else this.name(card, host, fault);
    for (const section of card.sections) this.section(card, section, host);
    if (this.isNear) this.links(card);
  }

  site(box: Layout['sites'][number]): void {
    const { context, colours: c } = this;
    context.strokeStyle = c.muted;
    context.lineWidth = 1;
    context.setLineDash([4, 4]);
    outline(context, box, 12);
    context.stroke();
    context.setLineDash([]);
    const [x, y, room] = [box.x + 12, box.y + 13, box.width - 24];
    const width = 8 + write(context, x, y, { text: box.name, font: `600 12px ${FONT}`, colour: c.text, width: room });
    const text = this.picture.hosts.get(box.node)?.site?.detail ?? '';
    write(context, x + width, y, { text, font: `11px ${FONT}`, colour: c.muted, width: room - width });
  }

  private frame(card: Card, host: HostView | undefined, fault: string | undefined): void {
    const {
      context,
      colours: c,
      picture: { selected, sides },
      view,
    } = this;
    const isOff = host?.hasPower === false;
    const isChosen = selected?.node === card.node;
    const side = sides?.findIndex((names) => names.includes(card.name)) ?? -1;
    context.fillStyle = c.panel;
    context.globalAlpha = this.isNear ? 0.55 : isOff ? 0.3 : 1;
    outline(context, card, this.isNear ? 10 : 6);
    context.fill();
    if (fault !== undefined && !this.isNear) {
      context.fillStyle = c.warn;
      context.globalAlpha = 0.25;
      context.fill();
    }
    context.globalAlpha = 1;
    const width = isChosen && selected.container === '' ? 2.5 : fault === undefined || !this.isNear ? 1 : 1.8;
    context.lineWidth = width / Math.min(1, view.scale);
    context.strokeStyle =
      side === 1 ? c.bad : side === 0 || isChosen ? c.accent : isOff ? c.bad : fault === undefined ? c.line : c.warn;
    context.setLineDash(isOff ? [6, 5] : []);
    context.stroke();
    context.setLineDash([]);
  }

  private links({ x, y, width, height, node, linkRows = 0 }: Card): void {
    if (linkRows === 0) return;
    const links = this.picture.linksOf(node);
    const { context, colours: c } = this;
    const font = `11px ${FONT}`;
    const top = y + height - Math.min(links.length, linkRows) * LINK_HEIGHT - 8;
    const middle = (row: number): number => top + 4 + (row + 0.5) * LINK_HEIGHT;
    const shown = links.length > linkRows ? links.slice(0, linkRows - 1) : links;
    context.fillStyle = c.line;
    context.fillRect(x + 1, top, width - 2, 1);
    for (const [row, link] of shown.entries()) {
      const text = this.picture.layout.detail === 'full' ? link.values : link.brief;
      context.textAlign = 'right';
      const used = write(context, x + width - 12, middle(row), {
        text,
        font,
        colour: c[link.tone],
        width: 0.75 * width,
      });
      context.textAlign = 'left';
      write(context, x + 12, middle(row), { text: link.peers, font, colour: c.muted, width: width - used - 30 });
    }
    const more = links.length - shown.length;
    if (more > 0) write(context, x + 12, middle(shown.length), { text: `+${more}`, font, colour: c.muted });
  }

  private title(card: Card, host: HostView | undefined, fault: string | undefined): void {
    const {
      context,
      colours: c,
      picture: { layout },
    } = this;
    const isOff = host?.hasPower === false;
    const width = write(context, card.x + 12, card.y + 16, {
      text: card.name,
      font: `600 14px ${FONT}`,
      colour: isOff ? c.muted : c.text,
    });
    write(context, card.x + 20 + width, card.y + 16.5, {
      font: `12px ${FONT}`,
      width: card.width - width - 34,
      colour: isOff ? c.bad : fault === undefined ? c.muted : c.warn,
      text:
        fault
        ?? (isOff
          ? t('noPower')
          : layout.detail === 'full'
            ? [host?.address, host?.publicAddress].filter(Boolean).join(' · ')
            : ''),
    });
  }

  /** From far away a host is its name, as large as its place allows, and the colours of its networks. */
  private name(card: Card, host: HostView | undefined, fault: string | undefined): void {
    const {
      context,
      colours: c,
      picture: {
        layout: { head },
      },
      view,
    } = this;
    const text = card.width * view.scale > 70 ? card.name : card.name.replace(/^\D+(?=\d)/, '');
    const size = Math.min(13 / view.scale, head * 0.8, card.width * 0.32);
    if (size * view.scale < 6.5) return;
    write(context, card.x + 4, card.y + head / 2 + 1, {
      text,
      font: `600 ${size}px ${FONT}`,
      width: card.width - 6,
      colour: host?.hasPower === false ? c.bad : fault === undefined ? c.muted : c.warn,
    });
  }

  private section(card: Card, section: Section, host: HostView | undefined): void {
    const {
      context,
      colours: c,
      picture: { layout },
    } = this;
    const { network, hue } = section;
    if (this.isNear && layout.detail === 'full') {
      const width = write(context, section.x + 8, section.y + 10.5, {
        text: network.driver === APART ? t(network.name === '' ? 'noNetwork' : 'hostNetwork') : network.name,
        font: `600 11.5px ${FONT}`,
        colour: tint(hue, c, 1),
      });
      write(context, section.x + 15 + width, section.y + 11, {
        font: `11px ${FONT}`,
        colour: c.muted,
        text: network.driver === APART ? '' : `${network.driver} ${network.subnet}`,
        width: section.width - width - 24,
      });
    }
    const now = occupantsOf(host, network.key);
    for (const [name, place] of section.places) {
      this.place(card, section, name, place, now.get(name));
    }
  }

  private place(card: Card, { hue }: Section, name: string, place: Box, guest: Occupant | undefined): void {
    const {
      context,
      colours: c,
      picture: { selected, search, hosts, changed },
      view,
    } = this;
    const isUp = guest?.status === 'running' && hosts.get(card.node)?.hasPower !== false;
    const isHidden = search !== '' && !name.includes(search) && !card.name.includes(search);
    const isChosen = selected?.node === card.node && selected.container === name;
    const differs = changed?.has(`${card.name}/${name}`) === true;
    context.globalAlpha = isHidden ? 0.15 : guest === undefined && !isChosen && !differs ? 0.6 : 1;
    const isService = guest?.backends !== undefined;
    outline(context, place, isService ? place.height / 2 : this.isNear ? 5 : 3);
    if (isUp) {
      context.fillStyle = isService
        ? tint(hue, c, this.isNear ? 0.16 : 0.4)
        : this.isNear
          ? c.panel
          : tint(hue, c, 0.85);
      context.fill();
    }
    if (this.isNear || isChosen || differs) {
      context.lineWidth = isChosen || differs ? 2.2 / Math.min(1, view.scale) : 1;
      context.strokeStyle = isChosen ? c.accent : differs ? c.warn : guest === undefined ? c.line : tint(hue, c, 0.55);
      context.setLineDash(guest === undefined ? [3, 3] : []);
      context.stroke();
      context.setLineDash([]);
    }
    if (this.isNear && place.width * view.scale > 50) this.label(name, place, guest ?? ABSENT, isUp);
    context.globalAlpha = 1;
  }

  private label(name: string, place: Box, guest: Occupant, isUp: boolean): void {
    const { address, status, ports, backends, isReal } = guest;
    const { context, colours: c } = this;
    const middle = place.y + place.height / 2 + 0.5;
    context.font = `11px ${NUMBERS}`;
    const room = place.width > 150 && address !== '' ? context.measureText(address).width + 14 : 0;
    if (room > 0)
      write(context, place.x + place.width - room + 6, middle, {
        text: address,
        font: `11px ${NUMBERS}`,
        colour: c.muted,
      });
    const left = place.width - room - 12;
    const used = write(context, place.x + 8, middle, {
      text: name,
      colour: isUp ? c.text : c.muted,
      width: left,
      font: `${backends === undefined ? 400 : 600} 12.5px ${FONT}`,
    });
    const notes = [
      status === 'running' ? '' : status,
      backends === undefined ? '' : `×${backends}`,
      ports,
      isReal === true ? t('real') : '',
    ];
    write(context, place.x + 14 + used, middle, {
      text: notes.filter((note) => note !== '').join('  '),
      font: `600 11px ${FONT}`,
      colour: backends === 0 ? c.bad : isUp ? c.accent : c.muted,
      width: left - used - 4,
    });
  }
}

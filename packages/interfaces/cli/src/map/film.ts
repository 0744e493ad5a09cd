// A run as a page to go through: every moment at which the picture of the lab changed, with what happened then. The
// page needs nothing beside it.

import { type LabSpec, type SimTime, formatTime } from '@netreel/sim';
import { type ItemChange, type MapChange, type MapItem, sitePlaceOf } from '@netreel/views';
import { escaped, htmlPage } from '@netreel/reports';
import { FILM_SCRIPT } from './film-script.js';
import { FILM_STATE } from './film-state.js';
import { FILM_STYLE } from './film-style.js';

/** What changed at one moment, on one host or on several. */
export interface Scene {
  readonly at: SimTime;
  readonly hosts: { readonly node: number; readonly changes: readonly ItemChange[];
    readonly told: readonly string[] }[];
  /** The typed line that it sprang from. */
  readonly root: string | undefined;
}

/** More than that nobody goes through, and no browser holds with pleasure. */
const SCENES_MOST = 5_000;

/** The last scenes of a run, and how each host looked before them. */
export class Film {
  readonly scenes: Scene[] = [];
  private readonly before = new Map<number, Map<number, MapItem>>();

  constructor(private readonly run: string, private readonly lab: LabSpec) {}

  add({ at, node, changes, told }: MapChange, root: string | undefined): void {
    const host = { node, changes, told };
    const last = this.scenes[this.scenes.length - 1];
    if (last?.at === at) last.hosts.push(host);
    else this.scenes.push({ at, hosts: [host], root });
    if (this.scenes.length <= SCENES_MOST) return;
    for (const old of this.scenes.shift()!.hosts) {
      const items = this.before.get(old.node) ?? new Map<number, MapItem>();
      this.before.set(old.node, items);
      for (const [key, item] of old.changes) {
        if (item === null) items.delete(key);
        else items.set(key, item);
      }
    }
  }

  /** `{ hosts, before, scenes }`, as the page's script reads it: the first scene, and what changes from there on. */
  private data(): string {
    const all = this.lab.nodes.flatMap(({ kind, name }, node) =>
      (kind === 'host' ? [{ node, name, site: sitePlaceOf(this.lab, node).site?.name }] : []));
    const hosts = [...new Set(all.map(({ site }) => site))].flatMap((site) => all.filter((host) => host.site === site));
    const scenes = this.scenes.map((scene) => ({ ...scene, when: formatTime(scene.at) }));
    // Nothing in it may end the element that it stands in.
    const before = [...this.before].map(([node, items]) => [node, [...items]]);
    return JSON.stringify({ hosts, before, scenes }).replace(/</g, '\\u003c');
  }

  page(): string {
    const shortened = this.before.size === 0 ? '' : `<p class="note">The last ${SCENES_MOST} changes of the run.</p>`;
    return htmlPage(`${this.run}: map`, FILM_STYLE, `<header>
<h1>${escaped(this.run)}</h1>${shortened}
<div class="controls">
<button id="back" title="Earlier (left arrow)" aria-label="Earlier">◀</button>
<button id="play" title="Play (space)">Play</button>
<button id="on" title="Later (right arrow)" aria-label="Later">▶</button>
<output id="when"></output>
</div>
<svg id="rails" role="img" aria-label="All changes, a line for each host"></svg>
<div id="told" aria-live="polite"></div>
</header>
<main id="map"></main>
<script type="application/json" id="data">${this.data()}</script>
<script>${FILM_STATE}${FILM_SCRIPT}</script>`);
  }
}

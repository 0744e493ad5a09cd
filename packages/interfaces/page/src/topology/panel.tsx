// The inspector's part about links: the selected one, those of the selected vertex, or the busiest.

import { Fragment } from 'preact';
import { writeQuantity } from '@netreel/views/browser';
import { faultWords } from '../inspector/command.js';
import { Act, Fact, FaultList } from '../inspector/facts.js';
import { activeFaults } from '../view/faults.js';
import { walk } from '../frame/keys.js';
import { nameOf, selected, selectedPart, topology } from '../view/state.js';
import { count, t } from '../words/words.js';
import {
  byInterest,
  edgeName,
  joined,
  linkAt,
  linkName,
  loadAt,
  loadText,
  pressureText,
  rateText,
  spanText,
  stateOf,
  stateText,
  vertexName,
} from './figures.js';
import type { Edge } from './graph.js';
import { playedInPlaceOf, playedOver } from './played.js';
import { edges, selectPart } from './state.js';

const BUSIEST_MAX = 5;

export function LinkPanel() {
  const { vertices, links } = topology.value!;
  const part = selectedPart.value;
  const edge = edges.value[part?.edge ?? -1];
  if (edge !== undefined) return <EdgePanel edge={edge} />;
  const host = selected.value && nameOf(selected.value.node);
  const isPart = vertices[part?.vertex ?? -1] !== undefined;
  const vertex = isPart ? part!.vertex! : vertices.findIndex(({ name }) => name === host);
  const all = [...links.keys()];
  const listed =
    vertex < 0
      ? all
          .filter((link) => stateOf(link) !== 'idle')
          .sort(byInterest)
          .slice(0, BUSIEST_MAX)
      : all.filter((link) => links[link]!.from === vertex || links[link]!.to === vertex);
  return (
    <div class="loads">
      <h2>{isPart ? vertexName(vertex) : t(vertex < 0 ? 'busiestLinks' : 'load')}</h2>
      <p class="hint">{joined(spanText(), vertex < 0 && listed.length === 0 && loadAt(0) && t('idle'))}</p>
      <ul onKeyDown={walk}>
        {listed.map((link) => (
          <li key={link}>
            <button class="plain" onClick={(event) => openLink(link, event.currentTarget)}>
              {linkName(link)}
            </button>
            <small>{joined(stateText(link), pressureText(link))}</small>
          </li>
        ))}
      </ul>
      {isPart && (
        <FaultList faults={activeFaults.value.filter(({ hosts }) => hosts.includes(vertices[vertex]!.name))} />
      )}
      {vertices[vertex]?.kind === 'switch' && (
        <Act label={t('isolate')} words={faultWords('--loss', '100%', '--from', vertexName(vertex))} />
      )}
    </div>
  );
}

/** The button goes with its list, so the inspector takes the focus. */
function openLink(link: number, button: HTMLElement): void {
  button.closest<HTMLElement>('.inspector')!.focus();
  selectPart({ edge: edges.value.findIndex(({ links }) => links.includes(link)) });
}

function EdgePanel({ edge }: { readonly edge: Edge }) {
  const sides = edge.ends.map((end) => {
    const { name, members } = topology.value!.vertices[end]!;
    return members?.map(vertexName).join(', ') ?? name;
  });
  return (
    <div class="loads">
      <h2>{edgeName(edge)}</h2>
      <p class="hint">{spanText()}</p>
      {edge.links.map((link) => (
        <Fragment key={link}>
          <h3>
            {linkName(link)} {stateOf(link) === 'cut' && <span class="bad">{stateText(link)}</span>}
          </h3>
          <LinkFacts link={link} />
        </Fragment>
      ))}
      <FaultList faults={activeFaults.value} />
      {activeFaults.value.length > 0 && <p class="hint">{t('faultDrops')}</p>}
      {!sides.includes('') && sides[0] !== sides[1] && (
        <Act label={t('cut')} words={faultWords('--partition', sides.join(' | '))} />
      )}
    </div>
  );
}

function LinkFacts({ link }: { readonly link: number }) {
  const { latencyNs, bitsPerSecond, hasVaryingRate, lossPpm, queue } = linkAt(link);
  const load = loadAt(link);
  const limit = queue && 'limit' in queue ? ` ${writeQuantity(queue.limit, queue.kind === 'bfifo' ? 'B' : '')}` : '';
  return (
    <>
      <small>
        {joined(
          bitsPerSecond === 0 ? t('noLimit') : rateText(bitsPerSecond) + (hasVaryingRate ? ` (${t('traceMean')})` : ''),
          latencyNs !== undefined && !playedInPlaceOf(link) && writeQuantity(latencyNs / 1e9, 's'),
          queue && queue.kind + limit,
          lossPpm > 0 && `${t('randomLoss')} ${lossPpm / 1e4} %`,
        )}
      </small>
      {playedOver(link).map(({ host, peers, values, tone }) => (
        <small key={host + peers} class={`played ${tone}`}>
          {host} {peers} {values}
        </small>
      ))}
      {load && (
        <dl>
          <Fact name={t('load')}>{loadText(link)}</Fact>
          <Fact name={t('queue')}>
            {count(load.queue)} <small>{`(${t('peak')} ${count(load.peakQueue)})`}</small>
          </Fact>
          <Fact name={t('drops')}>
            {count(load.drops)} <small>{`(${t('sinceStart')} ${count(load.totalDrops)})`}</small>
          </Fact>
        </dl>
      )}
    </>
  );
}

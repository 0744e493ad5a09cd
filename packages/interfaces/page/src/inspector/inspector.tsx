// What is selected, what can be done to it, and the command that does it.

import { computed } from '@preact/signals';
import { useEffect, useRef } from 'preact/hooks';
import { conclusionOf } from '@netreel/views/browser';
import { backend } from '../data/backend.js';
import { CheckList } from './check-list.js';
import { CommandPanel, ForkEnd, SideChoice } from './command-panel.js';
import { command, faultWords, isCutting } from './command.js';
import { Comparison, isComparing } from './comparison.js';
import { Act, Fact, FaultList } from './facts.js';
import { FailedRequests } from '../findings/failed-requests.js';
import { activeFaults, hostsStruckBy, lossText } from '../view/faults.js';
import type { HostView } from '../data/host-history.js';
import { hostsInOrder } from '../map/layout.js';
import { linkRowsNow } from '../view/links.js';
import { routeName } from '../view/names.js';
import { isRealImage } from '../data/occupants.js';
import { Outages } from './outages.js';
import { placeName, serviceOf } from '../data/run-history.js';
import { Scale, ServicePanel } from './service-panel.js';
import { at, flows, hosts, isAwaited, isRoutineLoss, losses, run, selected, selectedPart } from '../view/state.js';
import { shownTopology } from '../topology/choice.js';
import { count, t } from '../words/words.js';

const LOSSES_SHOWN = 8;

const selectedHost = computed(() => (selected.value === undefined ? undefined : hosts.value.get(selected.value.node)));
const noLossText = computed(
  () => losses.value.trouble || t(isAwaited(losses.value.knownUntil, at.value) ? 'executing' : 'nothingLost'),
);

export function Inspector() {
  const box = useRef<HTMLElement>(null);
  useEffect(() => {
    box.current!.scrollTop = 0;
  }, [selected.value, selectedPart.value, isComparing.value]);
  return (
    <section class="inspector" ref={box} aria-label={t('details')} tabIndex={0}>
      {isCutting.value ? <SideChoice /> : <Details />}
      {command.value !== undefined && <CommandPanel words={command.value} />}
    </section>
  );
}

function Details() {
  const [host, place = ''] = [selectedHost.value, selected.value?.container];
  const [service, key] = [serviceOf(place), `${host?.name}/${place}`];
  const LinkPanel = shownTopology.value?.LinkPanel;
  return (
    <>
      {isComparing.value && <Comparison />}
      {host === undefined ? (
        !(LinkPanel && selectedPart.value) && <Now />
      ) : place === '' ? (
        <HostPanel host={host} />
      ) : service === undefined ? (
        <ContainerPanel key={key} host={host} place={place} />
      ) : (
        <ServicePanel key={key} host={host} name={service} />
      )}
      {LinkPanel && place === '' && <LinkPanel />}
    </>
  );
}

/** The moment as a whole, before anything is selected. */
function Now() {
  const holding = activeFaults.value;
  const lost = flows.value.filter((flow) => flow.lost !== '').sort((one, other) => other.count - one.count);
  const { failed, undecided } = conclusionOf(run.value?.checks ?? []);
  return (
    <>
      <CheckList title={t('failedChecks')} tone="bad" checks={failed} />
      <Outages />
      <ForkEnd />
      <CheckList title={t('undecidedChecks')} tone="undecided" checks={undecided} />
      <FailedRequests />
      <h2>{t('faults')}</h2>
      {holding.length === 0 ? <p class="hint">{t('noFaults')}</p> : <FaultList faults={holding} />}
      <h2>{t('lost')}</h2>
      {lost.length === 0 ? (
        <p class="hint">{noLossText.value}</p>
      ) : (
        <ul>
          {lost.slice(0, LOSSES_SHOWN).map(({ from, to, lost: reason, count: times }) => (
            <li key={`${from}${to}${reason}`}>
              <b class={isRoutineLoss(reason) ? 'warn' : 'bad'}>{times} ×</b> {routeName(from, to)}{' '}
              <small>{lossText(reason)}</small>
            </li>
          ))}
          {lost.length > LOSSES_SHOWN && (
            <li class="muted">+ {count(lost.slice(LOSSES_SHOWN).reduce((sum, flow) => sum + flow.count, 0))}</li>
          )}
        </ul>
      )}
      {!backend.isReport && !shownTopology.value && <p class="hint">{t('chooseOnMap')}</p>}
    </>
  );
}

const faultsOn = ({ name }: HostView) =>
  activeFaults.value.filter((each) => hostsStruckBy(each).some((one) => one === '' || one === name));

function HostPanel({ host }: { readonly host: HostView }) {
  const { name } = host;
  const others = hostsInOrder(run.value!.nodes).filter((node) => node.name !== name);
  const links = linkRowsNow.value(run.value!.nodes.findIndex((node) => node.name === name));
  const struck = faultsOn(host);
  const networks = host.networks.filter(({ endpoints }) => endpoints.length > 0);
  return (
    <>
      <h2>
        {name}
        <small>{host.address}</small>
      </h2>
      <dl>
        <Fact name={t('status')}>{t(host.hasPower ? 'up' : 'noPower')}</Fact>
        <Fact name={t('network')}>
          {networks.map((each) => `${each.name} (${each.endpoints.length})`).join(', ') || '–'}
        </Fact>
        {links.length > 0 && (
          <Fact name={t('links')}>
            {links.map(({ peers, values, switches }) => (
              <div key={peers}>
                {peers} <small>{values + switches}</small>
              </div>
            ))}
          </Fact>
        )}
      </dl>
      <FaultList faults={struck} />
      <div class="acts">
        {others.length > 0 && (
          <Act
            label={t('isolate')}
            words={faultWords('--partition', `${name} | ${others.map((each) => each.name).join(', ')}`)}
          />
        )}
        <Act label={t('loss')} words={faultWords('--loss', '30%', '--from', name)} />
        <Act label={t('delay')} words={faultWords('--delay', '50ms', '--from', name)} />
        <Act label={t('power')} words={faultWords('--power-loss', name)} />
        <Act label={t('freeze')} words={faultWords('--pause', name)} />
      </div>
    </>
  );
}

function ContainerPanel({ host, place }: { readonly host: HostView; readonly place: string }) {
  const rows = host.networks.flatMap((network) =>
    network.endpoints
      .filter(({ container }) => placeName(container) === place)
      .map((endpoint) => ({ ...endpoint, networkName: network.name })),
  );
  const found = rows[0] ?? host.apart.find(({ container }) => placeName(container) === place);
  const name = found?.container ?? place;
  const ports = rows.flatMap((row) => row.ports);
  const struck = faultsOn(host).filter(({ container }) => container === undefined || placeName(container) === place);
  const docker = (...words: string[]): string[] => ['docker', host.name, ...words, name];
  return (
    <>
      <h2>
        {place}
        <small>{host.name}</small>
      </h2>
      <dl>
        <Fact name={t('status')}>{found?.status ?? '–'}</Fact>
        <Fact name={t('image')}>
          {found?.image ?? '–'} {isRealImage(found?.image ?? '') && <small>{t('real')}</small>}
        </Fact>
        {rows.map((row) => (
          <Fact key={row.interface} name={row.interface}>
            {row.address} <small>{row.networkName}</small>
          </Fact>
        ))}
        {found && 'where' in found && found.status === 'running' && <Fact name={t('network')}>{found.where}</Fact>}
        {ports.length > 0 && <Fact name={t('ports')}>{ports.join(', ')}</Fact>}
      </dl>
      <FaultList faults={struck} />
      <div class="acts">
        <Act label={t('kill')} words={docker('kill')} />
        <Act label={t('restart')} words={docker('restart')} />
        <Act
          label={t(found?.status === 'paused' ? 'resume' : 'pauseContainer')}
          words={docker(found?.status === 'paused' ? 'unpause' : 'pause')}
        />
        <Act label={t('loss')} words={faultWords('--loss', '30%', '--container', name)} />
        <Act label={t('delay')} words={faultWords('--delay', '50ms', '--container', name)} />
      </div>
      {name !== place && <Scale host={host} name={place.replace(/\.\d+$/, '')} />}
    </>
  );
}

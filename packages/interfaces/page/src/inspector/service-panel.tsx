// A service as one host's balancers have it.

import { useSignal } from '@preact/signals';
import type { Balancer, Printed } from '@netreel/console';
import { askOf, backend } from '../data/backend.js';
import { propose } from './command.js';
import type { HostView } from '../data/host-history.js';
import { at, hosts, playing } from '../view/state.js';
import { useAnswer } from '../data/use-answer.js';
import { byName } from '../map/layout.js';
import { t } from '../words/words.js';

const ADDRESSES_SHOWN = 4;

interface ServiceProps {
  readonly host: HostView;
  readonly name: string;
}

export function ServicePanel({ host, name }: ServiceProps) {
  const rows = host.networks.flatMap((network) =>
    network.services
      .filter((service) => service.name === name)
      .map((service) => ({ ...service, network: network.name })),
  );
  const { value } = useAnswer(
    () => (playing.value ? undefined : Math.round(at.value)),
    (moment, run) => askOf<Printed>(run, 'table', { at: moment, host: host.name, name: 'balancers' }),
  );
  const table =
    value === undefined || value instanceof Error ? [] : value.text.split('\n').map((line) => line.split(/ {2,}/));
  return (
    <>
      <h2>
        {name}
        <small>
          {t('balancer')}, {host.name}
        </small>
      </h2>
      {rows.map(({ network, address, ports, backends }) => (
        <dl key={address}>
          <dt>{t('virtualAddress')}</dt>
          <dd>
            {address} <small>{network}</small>
          </dd>
          {ports.length > 0 && (
            <>
              <dt>{t('ports')}</dt>
              <dd>{ports.join(', ')}</dd>
            </>
          )}
          <dt>{t('backends')}</dt>
          <dd>
            {backends}{' '}
            <small>
              {abridged(
                table.filter(([, , vip, , , weight]) => vip === address && weight !== 'weight 0').map((row) => row[4]!),
              )}
            </small>
          </dd>
        </dl>
      ))}
      <Missing host={host} name={name} />
      <Scale host={host} name={name} />
    </>
  );
}

function Missing({ host, name }: ServiceProps) {
  const { value } = useAnswer(
    () => (playing.value ? undefined : Math.round(at.value)),
    (moment, run) => askOf<Balancer>(run, 'balancer', { at: moment, host: host.name, service: name }),
  );
  const text = value instanceof Error ? null : value?.missing;
  return text ? <p class="warn">{text[0]!.toUpperCase() + text.slice(1)}</p> : null;
}

/** The table `balancers` has all of them. */
function abridged(addresses: readonly string[]): string {
  const shown = addresses.toSorted(byName.compare).slice(0, ADDRESSES_SHOWN).join(', ');
  return addresses.length > ADDRESSES_SHOWN ? `${shown}, …` : shown;
}

export function Scale(props: ServiceProps) {
  return backend.isReport ? null : <ScaleForm {...props} />;
}

function ScaleForm({ host, name }: ServiceProps) {
  const { value: service } = useAnswer(
    () => (playing.value ? undefined : Math.round(at.value)),
    (moment, run) => serviceAt(run, moment, host, name),
  );
  const wanted = useSignal<number | undefined>(undefined);
  // A global service has no replicas.
  if (service === undefined || service instanceof Error || Number.isNaN(service.replicas)) return null;
  const replicas = wanted.value ?? service.replicas + 1;
  return (
    <form
      class="acts scale"
      onSubmit={(event) => {
        event.preventDefault();
        propose(['docker', service.manager, 'service', 'scale', '-d', `${name}=${replicas}`]);
      }}
    >
      <span class="muted">
        {t('replicas')} {service.replicas} →
      </span>
      <input
        type="number"
        min={0}
        required
        aria-label={t('replicas')}
        value={replicas}
        onInput={(event) => {
          wanted.value = event.currentTarget.valueAsNumber;
        }}
      />
      <button>{t('scale')}</button>
    </form>
  );
}

/** Only a manager takes service commands, and every member of a swarm knows the managers. */
async function serviceAt(run: string, moment: number, host: HostView, name: string) {
  const shell = async (on: string, line: string): Promise<string> =>
    (await askOf<Printed>(run, 'shell', {}, { at: moment, host: on, line })).text;
  const known = await shell(host.name, 'docker info --format "{{json .Swarm.RemoteManagers}}"');
  const managers = [...hosts.value.values()].filter(({ address }) => known.includes(`"${address}:`));
  const { name: manager } = managers.find(({ faults }) => faults.length === 0) ?? managers[0] ?? host;
  const replicas = await shell(manager, `docker service inspect --format "{{.Spec.Mode.Replicated.Replicas}}" ${name}`);
  return { manager, replicas: parseInt(replicas, 10) };
}

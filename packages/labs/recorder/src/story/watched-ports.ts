// The connections that a story follows from outside the cluster into it.

import { type Directory, type Party, isActive, isUp, labelOf, valuesOf } from '@netreel/clone';
import { type Target, formatTarget, publishedConnections } from '@netreel/reach';
import type { LabFold } from '@netreel/views';
import { formatIpv4 } from '@netreel/wire';
import { INTERNET, type Seen, type Watched, endsOf } from './watched.js';

export const portsIn = (directory: Directory, fold: LabFold, seen: Seen): Watched[] => [
  ...hostPorts(directory, fold),
  ...publishedPorts(directory, fold, seen),
  ...directory.parties.filter(isActive).flatMap((party) => routedPorts(directory, party, seen)),
];

const callersOf = (party: Party | undefined, seen: Seen): string[][] =>
  [...(seen.get(party ? labelOf(party) : '')?.callers ?? [])].map((each) => each.split(':'));

/** From the internet, and from each private address that was seen to call the container. */
function publishedPorts(directory: Directory, fold: LabFold, seen: Seen): Watched[] {
  return publishedConnections(fold).flatMap(({ owner, outer, from: host, target: own }): Watched[] => {
    // A task has its service's name and a suffix.
    const party = directory.parties.find(
      ({ name, tasks }) => name === owner || (tasks && owner.startsWith(`${name}.`)),
    );
    const name = party?.name ?? owner;
    const place = directory.cluster.hosts.length > 1 ? ` at ${host}` : '';
    const connection = (from: string, target: Target): Watched => ({
      kind: 'port',
      key: `${from} ${formatTarget(target)}`,
      label: `${from} → ${formatTarget({ ...own, host: name })}${place}`,
      from,
      target,
      ends: [owner, from === 'outside' ? INTERNET : from, ...endsOf(directory, party)],
      isKept: true,
      door: host,
      server: party && labelOf(party),
    });
    if (outer === undefined) return [connection(host, own)];
    const callers = new Set(callersOf(party, seen).map(([address]) => address!));
    return [
      { ...connection('outside', { ...own, host: outer }), exposure: `${name} ${own.port}/${own.protocol}` },
      ...[...callers].map((address): Watched => ({ ...connection(address, own), kind: 'seen' })),
    ];
  });
}

/** A caller of a container that publishes no port has a route to it, as a neighbour of its host can have. */
function routedPorts(directory: Directory, party: Party, seen: Seen): Watched[] {
  if (party.tasks || party.ports?.length) return [];
  return callersOf(party, seen).flatMap(([caller, port]) =>
    party.endpoints.map(({ network, address }) => ({
      kind: 'seen',
      key: `${caller} ${labelOf(party)}:${port} ${network}`,
      label: `${caller} → ${party.name}:${port}`,
      from: 'neighbour',
      door: party.host,
      target: { protocol: 'tcp', host: address, port: Number(port) },
      ends: endsOf(directory, party),
      server: labelOf(party),
    })),
  );
}

/** The TCP ports of the programs outside Docker, and of the containers on a host's network. */
function hostPorts({ cluster }: Directory, { lab }: LabFold): Watched[] {
  return cluster.hosts.flatMap(({ id, name, machine }) => {
    const host = formatIpv4(lab.nodes.find((node) => node.name === name)!.address);
    const owners = [
      { id, name, listeners: machine?.listeners },
      ...cluster.containers.filter((each) => each.host === name && each.mode === 'host' && isUp(each)),
    ];
    const mesh = cluster.nodes.some((node) => node.name === name) ? cluster.services : [];
    return owners.flatMap(({ id: listener, name: owner, listeners = [] }) =>
      listeners.flatMap((word): Watched[] => {
        const port = Number(/^(?!127\.|\[).*:(\d+)\/tcp$/.exec(word)?.[1]);
        if (!port) return [];
        const published = new RegExp(`^published=${port},.*protocol=tcp,mode=ingress`);
        const takenBy = mesh.find((service) => valuesOf(service, 'publish').some((each) => published.test(each)))?.name;
        return [
          {
            kind: 'port',
            key: `outside ${host}:${port} of a program`,
            label: `outside → ${owner}:${port}`,
            from: 'outside',
            target: { protocol: 'tcp', host, port },
            ends: [owner, INTERNET, ...(takenBy ? [takenBy] : [])],
            isKept: true,
            door: name,
            listener,
            takenBy,
            exposure: `${owner} ${port}/tcp`,
          },
        ];
      }),
    );
  });
}

// Where the hosts of an agent serve the Docker API and open their published ports.

import { hostname } from 'node:os';
import { type Place, checkedTlsFiles, isLoopback, placeOf, tcpAddress } from '@netreel/docker-socket';
import type { PublishAddress } from '@netreel/outside';
import { type ApiReport, type ServiceConfig, WrongSetting } from '@netreel/runtime';

export interface Listening {
  readonly places: readonly Place[];
  /** The first of them, as clients name it. */
  readonly api: ApiReport;
}

const PORT_MAX = 65_535;

/** The host at `index` among those of the agent takes the port so many after the given one. */
export function listeningOf(config: ServiceConfig, index: number): Listening {
  const places = config.listen.map((address) => placeAt(address, config, index));
  const [first] = places;
  const address =
    first === undefined
      ? ''
      : 'path' in first
        ? `unix://${first.path}`
        : tcpAddress(advertised(first.host, config), first.port);
  return { places, api: { kind: 'api', address, isSecured: first !== undefined && 'tls' in first } };
}

/** Undefined for the loopback. */
export function publishAddress(config: ServiceConfig): PublishAddress | undefined {
  const { publish } = config;
  return publish === '' ? undefined : { bound: publish, advertised: advertised(publish, config) };
}

function placeAt(address: string, { tlsFolder, nodes }: ServiceConfig, index: number): Place {
  const refuse = (reason: string): never => {
    throw new WrongSetting(`NETREEL_LISTEN: ${address} ${reason}`);
  };
  if (!/^(unix:\/\/\/.+|tcp:\/\/[^/@]+:[1-9]\d*)$/.test(address) || !URL.canParse(address)) {
    refuse('should be unix:///PATH or tcp://ADDRESS:PORT');
  }
  const place = placeOf(address);
  if ('path' in place) return nodes.length === 1 ? place : refuse('is one socket, and the agent has several hosts');
  const port = place.port + index;
  if (port > PORT_MAX) refuse('leaves no port for each host');
  if (tlsFolder !== '') return { ...place, port, tls: certificatesIn(tlsFolder) };
  return isLoopback(place.host)
    ? { ...place, port }
    : refuse(
        'can be reached from other machines, and a client can run programs: set NETREEL_TLS to a folder with '
          + 'ca.pem, cert.pem and key.pem',
      );
}

function certificatesIn(folder: string): ReturnType<typeof checkedTlsFiles> {
  try {
    return checkedTlsFiles(folder);
  } catch (error) {
    throw new WrongSetting(`NETREEL_TLS: ${(error as Error).message}`);
  }
}

const advertised = (bound: string, { advertise }: ServiceConfig): string =>
  advertise || (['0.0.0.0', '::'].includes(bound) ? hostname() : bound);

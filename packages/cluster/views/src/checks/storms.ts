// The check `no-reconnect-storms`. The hosts count failed connections and lookups, and record a storm.

import type { HostEvent } from '@netreel/host';
import { MILLISECOND, writeDuration } from '@netreel/sim';
import { formatIpv4 } from '@netreel/wire';
import type { Complaint } from '../check-cause.js';
import type { LabCheck } from '../check-watch.js';
import type { LabFold } from '../lab-fold.js';
import { withoutNumbers } from '../signature.js';

export const STORM_CHECK = 'no-reconnect-storms';

type Storm = Extract<HostEvent, { type: 'ReconnectStormSeen' }>;

export function noReconnectStorms(): LabCheck {
  let storm: Storm | undefined;
  return {
    name: STORM_CHECK,
    withinNs: 0,
    watches: /^ReconnectStormSeen$/,
    see: ({ record }) => void (storm ??= record.body as Storm),
    complaint: (fold) => storm && describeStorm(storm, fold),
  };
}

function describeStorm(storm: Storm, fold: LabFold): Complaint {
  const { container, connections, spanNs, address, port, toServer, faults, lookups, name } = storm;
  const span = writeDuration(Math.ceil(spanNs / MILLISECOND) * MILLISECOND);
  const opened =
    `it opened ${connections} connections that were refused or reset, `
    + `${toServer === connections ? 'all' : toServer} of them to port ${port} of ${ownerOf(address, fold)}`;
  const failures = [connections > 0 ? opened : [], lookups > 0 ? `${lookups} of its lookups of ${name} failed` : []];
  const what = failures.flat().join(', and ');
  const detail = `reconnect storm of ${container}: in ${span} ${what}, under the fault ${faults}`;
  return { cause: { id: 'storm', signature: withoutNumbers(`reconnect storm of ${container}`) }, detail };
}

/** The bridges of several hosts can have the same address, which then names nobody. */
function ownerOf(address: string, fold: LabFold): string {
  const names = fold
    .hosts()
    .flatMap(({ tables: { engine } }) =>
      [...engine.endpoints.values()]
        .filter((endpoint) => formatIpv4(endpoint.address) === address)
        .flatMap((endpoint) => engine.containers.get(endpoint.container)?.name ?? []),
    );
  return names.length === 1 ? `${names[0]!} (${address})` : address;
}

// Why the good result of a cell says little.

import type { Verdict } from '@netreel/explore';
import { standInsOf } from '@netreel/views';
import type { Subject } from './subject.js';
import { totalOf } from './requests.js';
import type { Cell } from './table.js';

interface Doubt {
  readonly kind: 'stand-in' | 'no-callers' | 'no-traffic' | 'no-lookups' | 'no-drops';
  readonly text: string;
}

export function doubtsOf(subject: Subject, verdict: Verdict, { requests }: Cell): Doubt[] {
  const { name, containers } = subject.target;
  const doubts = standInsOf(verdict.caveats ?? [], containers)
    .map(({ detail }): Doubt => ({ kind: 'stand-in', text: `${name} is not all real: ${detail}` }));
  if (requests.length === 0) {
    doubts.push({ kind: 'no-callers', text: 'no workload gave a result for each request, so callers were not seen' });
  }
  const { errors, hangs, slow } = totalOf(requests);
  const miss = errors + hangs + slow > 0 ? undefined : missOf(subject, verdict);
  return miss === undefined ? doubts : [...doubts, miss];
}

function missOf({ target: { name, kind, containers }, fault, control, plan }: Subject, { observation }: Verdict):
  Doubt | undefined {
  if (kind === 'node' || kind === 'cluster') {
    if (!['vxlan', 'mtu'].includes(fault) || observation?.faultedPackets !== 0) return undefined;
    return { kind: 'no-drops', text: 'the fault hit nothing: it dropped no packet' };
  }
  // Up to the fault both runs are the same, so the run without it shows what the fault had to act on. Resets add
  // lookups of their own.
  const resets = plan.full !== undefined && fault === 'dns';
  const activity = [...control.seen.activity, ...(resets ? observation?.activity ?? [] : [])]
    .filter(({ host, container }) => containers.some((each) => each.host === host && each.name === container));
  if (containers.some(({ hasOwnNetwork }) => hasOwnNetwork) && !activity.some(({ hasPackets }) => hasPackets)) {
    return { kind: 'no-traffic', text: `no request depends on ${name}: it has no traffic at all` };
  }
  if (fault === 'dns' && !activity.some(({ hasLookups }) => hasLookups)) {
    const text = `the fault hit nothing: ${name} asks Docker's DNS server for no name in that time`;
    return { kind: 'no-lookups', text };
  }
  if (fault === 'partition' && observation?.faultedPackets === 0) {
    return { kind: 'no-drops', text: 'the fault hit nothing: it dropped no packet' };
  }
  return undefined;
}

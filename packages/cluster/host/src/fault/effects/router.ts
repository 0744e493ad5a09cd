// What happens on the router: to outside services, and to the NATs of sites.

import type { GatewayFailure } from '@netreel/process';
import { writeDuration } from '@netreel/sim';
import { formatIpv4 } from '@netreel/wire';
import type { Declarations } from './declaration.js';
import { ALWAYS_PPM, durationIfAny, percent } from './spelling.js';

export type RouterEffect =
  /** Calls to an outside service fail, or to all if the name is empty. */
  | { readonly kind: 'outside'; readonly service: string; readonly failure: GatewayFailure; readonly delayNs: number }
  /** The NAT of a site forgets its flows when the rule comes. */
  | { readonly kind: 'nat-flush'; readonly site: string }
  /** The NAT of a site has another public address. */
  | { readonly kind: 'nat-address'; readonly site: string; readonly address: number };

export const ROUTER_EFFECTS: Declarations<RouterEffect> = {
  'outside': {
    words({ service, failure, delayNs }, { chancePpm }) {
      return `${service || 'each outside service'} ${failureText(failure, delayNs, chancePpm)}`;
    },
    size: ({ failure }) => String(failure),
    written: ({ service, failure, delayNs }) => ({
      outside: failure,
      about: service,
      by: durationIfAny(delayNs),
      from: undefined,
    }),
    isLostInCopy: true,
  },
  'nat-flush': {
    words: ({ site }) => `the NAT of ${site} forgets its flows`,
    written: ({ site }) => ({ 'nat-flush': site, 'from': undefined }),
    isMomentary: true,
  },
  'nat-address': {
    words: ({ site, address }) => `the NAT of ${site} has the address ${formatIpv4(address)}`,
    written: ({ site, address }) => ({ 'nat-address': { [site]: formatIpv4(address) }, 'from': undefined }),
  },
};

export function failureText(failure: GatewayFailure, delayNs: number, chancePpm: number): string {
  const share = chancePpm < ALWAYS_PPM ? ` in ${percent(chancePpm)} of the calls` : '';
  if (typeof failure === 'number') return `answers ${failure}${share}`;
  const text = {
    'hang': 'hangs',
    'refuse': 'refuses',
    'slow': `is slow by ${writeDuration(delayNs)}`,
    'lose-answer': 'acts and loses its answer',
  }[failure];
  return text + share;
}

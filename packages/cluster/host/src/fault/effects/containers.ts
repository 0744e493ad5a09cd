// What happens to containers and to the calls of their programs.

import type { HttpFailure } from '@netreel/kernel';
import { writeDuration } from '@netreel/sim';
import { counted } from '@netreel/text';
import type { InsideMatch } from '../rule.js';
import type { Declarations, Restoring } from './declaration.js';
import { HOST_EFFECTS, type PowerLoss } from './hosts.js';
import { failureText } from './router.js';
import { durationIfAny } from './spelling.js';

export type ContainerEffect =
  /** A container is killed, paused or stopped gracefully, or its TCP connections are reset: those with one of
   * `ports`, if there are any. That is repeated after each `everyNs`, unless it is 0. */
  | ({
      readonly kind: 'container';
      readonly container: string;
      readonly action: 'kill' | 'pause' | 'restart' | 'reset';
      readonly everyNs: number;
      readonly ports?: readonly number[];
    } & Restoring)
  /** Once a container has finished so many file calls, it is killed or its host loses power, until the rule goes. */
  | ({
      readonly kind: 'after-file-calls';
      readonly container: string;
      readonly calls: number;
      readonly strike: PowerLoss | { readonly kind: 'kill' };
    } & Restoring)
  /** A container's TCP connections are cut after `amount` bytes, read in such slices, or joined for `amount` ns. */
  | {
      readonly kind: 'stream';
      readonly container: string;
      readonly action: 'cut' | 'slice' | 'join';
      readonly amount: number;
      readonly ports: readonly number[];
      readonly direction: InsideMatch['direction'];
    }
  /** The requests to a container that fit the pattern `request` fail, or all if it is empty. */
  | {
      readonly kind: 'http';
      readonly container: string;
      readonly ports: readonly number[];
      readonly request: string;
      readonly failure: HttpFailure;
      readonly delayNs: number;
    }
  /** A container's programs wait so long before each turn. */
  | { readonly kind: 'slow'; readonly container: string; readonly delayNs: number }
  /** Single threads of a container's real programs lose the processor, for `delayNs` at most. */
  | { readonly kind: 'stall'; readonly container: string; readonly delayNs: number }
  | { readonly kind: 'slow-start'; readonly container: string; readonly delayNs: number }
  | { readonly kind: 'start-order'; readonly containers: readonly string[] }
  /** The file calls of a container, or of all if the name is empty, fail; or each sync takes `delayNs`. */
  | {
      readonly kind: 'disk';
      readonly container: string;
      readonly mode: 'full' | 'full-cow' | 'error' | 'slow';
      readonly delayNs: number;
    };

const ACTIONS = { kill: 'killed', pause: 'paused', restart: 'stopped', reset: 'has its connections reset' };
const DISKS = { 'full': 'is full', 'full-cow': 'is full, also for overwrites', 'error': 'fails', 'slow': 'syncs in ' };

const portsText = (ports: readonly number[] = []): string => (ports.length === 0 ? '' : ` at port ${ports.join(', ')}`);

export const CONTAINER_EFFECTS: Declarations<ContainerEffect> = {
  'container': {
    words({ container, action, ports, everyNs }) {
      const repeated = everyNs === 0 ? '' : ` every ${writeDuration(everyNs)}`;
      return `container ${container} ${ACTIONS[action]}${portsText(ports)}${repeated}`;
    },
    written: ({ container, action, ports, everyNs, restore }) =>
      action === 'restart'
        ? { restart: container }
        : {
            [action === 'pause' ? 'freeze' : action]: container,
            every: durationIfAny(everyNs),
            restore: restore || undefined,
            port: ports,
          },
    isMomentary: ({ action, everyNs }) => action !== 'pause' && everyNs === 0,
  },
  'after-file-calls': {
    words({ container, calls, strike }, rule) {
      const what = strike.kind === 'kill' ? 'a kill' : HOST_EFFECTS['power-loss'].words(strike, rule);
      return `${what}, after ${counted(calls, 'file call')} of ${container}`;
    },
    written: ({ container, calls, strike, restore = false }, rule) => ({
      ...(strike.kind === 'kill'
        ? { kill: container, restore: restore || undefined }
        : { ...HOST_EFFECTS['power-loss'].written({ ...strike, restore }, rule), container }),
      'after-file-calls': calls,
    }),
    isLostInCopy: true,
    isMomentary: ({ strike }) => strike.kind === 'kill',
  },
  'stream': {
    words({ container, ports, action, amount, direction }) {
      const subject = `connections of ${container}${portsText(ports)}`;
      if (action === 'join') return `${subject} read after ${writeDuration(amount)}`;
      if (action === 'slice') return `${subject} read in slices of ${counted(amount, 'byte')}`;
      return `${subject} cut after ${counted(amount, 'byte')}${direction === 'both' ? '' : ` ${direction}`}`;
    },
    size: ({ action, amount }) => (action === 'join' ? writeDuration(amount) : { amount, unit: 'B' }),
    written: ({ container, ports, action, amount, direction }) => ({
      [action]: action === 'join' ? writeDuration(amount) : amount,
      container,
      port: ports,
      direction: direction === 'both' ? undefined : direction,
    }),
    isLostInCopy: true,
    isBearable: ({ action }) => action !== 'cut',
  },
  'http': {
    words: ({ container, ports, request, failure, delayNs }, { chancePpm }) =>
      `${request || 'HTTP'} of ${container}${portsText(ports)} ${failureText(failure, delayNs, chancePpm)}`,
    size: ({ failure }) => String(failure),
    written: ({ container, ports, request, failure, delayNs }) => ({
      http: failure,
      container,
      port: ports,
      request: request || undefined,
      by: durationIfAny(delayNs),
    }),
    isLostInCopy: true,
    isBearable: ({ failure }) => failure === 'slow',
  },
  'slow': {
    words: ({ container, delayNs }) => `container ${container} slow by ${writeDuration(delayNs)}`,
    written: ({ container, delayNs }) => ({ slow: container, by: writeDuration(delayNs) }),
    isLostInCopy: true,
    isBearable: true,
  },
  'stall': {
    words: ({ container, delayNs }) => `threads of ${container} stall for up to ${writeDuration(delayNs)}`,
    written: ({ container, delayNs }) => ({ stall: container, by: writeDuration(delayNs) }),
    isLostInCopy: true,
    isBearable: true,
  },
  'slow-start': {
    words: ({ container, delayNs }) => `container ${container} starts slower by ${writeDuration(delayNs)}`,
    written: ({ container, delayNs }) => ({ 'slow-start': container, 'by': writeDuration(delayNs) }),
    isLostInCopy: true,
    isBearable: true,
  },
  'start-order': {
    words: ({ containers }) => `start order ${containers.join(', ')}`,
    written: ({ containers }) => ({ 'start-order': containers }),
    isLostInCopy: true,
    isBearable: true,
  },
  'disk': {
    words: ({ container, mode, delayNs }) =>
      `disk ${container && `of ${container} `}${DISKS[mode]}${mode === 'slow' ? writeDuration(delayNs) : ''}`,
    size: ({ mode }) => mode,
    written: ({ container, mode, delayNs }) => ({
      disk: mode,
      container,
      by: mode === 'slow' ? writeDuration(delayNs) : undefined,
    }),
  },
};

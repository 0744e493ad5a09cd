// `Temporal.Now` in a program's realm: the present is its host's, and the default time zone is its container's. Some
// builds of Node.js have no `Temporal`.

import type { Foreign } from '../internals/foreign.js';
import type { TimeZone } from './time-zone.js';

/** Replaces every function of `Temporal.Now`, if the realm has it. `now`: milliseconds since 1970. */
export function virtualizeTemporal(global: Foreign, now: () => number, zone: () => TimeZone): void {
  const temporal = global['Temporal'];
  if (temporal === undefined) return;
  const instant = (): Foreign => temporal['Instant']!['fromEpochMilliseconds']!(now());
  const zoned = (timeZone: unknown = zone().id): Foreign => instant()['toZonedDateTimeISO']!(timeZone);
  const functions = {
    instant,
    timeZoneId: () => zone().id,
    zonedDateTimeISO: zoned,
    plainDateTimeISO: (timeZone: unknown) => zoned(timeZone)['toPlainDateTime']!(),
    plainDateISO: (timeZone: unknown) => zoned(timeZone)['toPlainDate']!(),
    plainTimeISO: (timeZone: unknown) => zoned(timeZone)['toPlainTime']!(),
  };
  const { Now: shown } = temporal;
  // Any further function would read the machine's clock.
  for (const name of Object.getOwnPropertyNames(shown)) Reflect.deleteProperty(shown!, name);
  for (const [name, value] of Object.entries(functions)) {
    Object.defineProperty(shown, name, { value, writable: true, configurable: true });
  }
}

// The `platform` parameter of builds, pulls and container creation: OS[/ARCHITECTURE[/VARIANT]], or an architecture.

import { failure } from '../answer.js';
import type { ApiAnswer, ApiRequest } from '../http.js';

/** A platform in Go's names. Both parts are empty if the request names none. */
export interface Platform {
  readonly os: string;
  readonly architecture: string;
}

const SYSTEMS = ['darwin', 'freebsd', 'linux', 'netbsd', 'openbsd', 'solaris', 'windows'];
const ARCHITECTURES = ['386', 'amd64', 'arm', 'arm64', 'mips64', 'mips64le', 'ppc64', 'ppc64le', 'riscv64', 's390x'];
const SYNONYMS: ReadonlyMap<string, string> = new Map([['i386', '386'], ['x86_64', 'amd64'], ['x86-64', 'amd64'],
  ['aarch64', 'arm64'], ['armhf', 'arm'], ['armel', 'arm']]);

/** The platform of a request, or Docker's answer to one that it cannot parse. */
export function platformOf({ query: { platform = '' } }: ApiRequest): Platform | ApiAnswer {
  if (platform === '') return { os: '', architecture: '' };
  const invalid = (why: string): ApiAnswer => failure(400, `${JSON.stringify(platform)}: ${why}: invalid argument`);
  if (!/^[\w-]+(\/[\w-]+){0,2}$/.test(platform)) return invalid('cannot parse platform specifier');
  const [first = '', second] = platform.toLowerCase().split('/').map((part) => SYNONYMS.get(part) ?? part);
  if (second !== undefined) return { os: first, architecture: second };
  if (SYSTEMS.includes(first)) return { os: first, architecture: 'amd64' };
  return ARCHITECTURES.includes(first) ? { os: 'linux', architecture: first }
    : invalid('unknown operating system or architecture');
}

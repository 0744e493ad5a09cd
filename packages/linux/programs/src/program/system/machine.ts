// uname, arch, nproc, getconf, free, uptime and sysctl: the machine below. Busybox 1.35.

import { KERNEL_RELEASE, KERNEL_VERSION, MEMORY, ProgramFailure, type Sys, absolutePath, calendarAt,
  clockText,
  processorsIn } from '@netreel/process';
import { type Operation, SECOND } from '@netreel/sim';
import { busyboxOptions, usage } from '../../usage.js';

export function* uname(sys: Sys, argv: readonly string[]): Operation<number> {
  const parsed = busyboxOptions(sys, argv, 'amnrspvio', '', { long: { all: 'a' } });
  if (typeof parsed === 'number') return parsed;
  if (parsed.rest.length > 0) return usage(sys, 'uname');
  const { flags } = parsed;
  const parts: readonly (readonly [string, string])[] = [['s', 'Linux'], ['n', sys.hostname], ['r', KERNEL_RELEASE],
    ['v', KERNEL_VERSION], ['m', 'x86_64'], ['o', 'GNU/Linux']];
  const shown = flags.has('a') ? parts : flags.size === 0 ? parts.slice(0, 1)
    : parts.filter(([letter]) => flags.has(letter)
    || (letter === 'm' && (flags.has('p') || flags.has('i'))));
  sys.stdout(`${shown.map(([, text]) => text).join(' ')}\n`);
  return 0;
}

export function* arch(sys: Sys): Operation<number> {
  sys.stdout('x86_64\n');
  return 0;
}

const PAGE_BYTES = 4096;
const CONFIGURATION: ReadonlyMap<string, number> = new Map(Object.entries({ PAGESIZE: PAGE_BYTES, PAGE_SIZE: PAGE_BYTES,
  _PHYS_PAGES: (MEMORY.totalKb * 1024) / PAGE_BYTES, _AVPHYS_PAGES: (MEMORY.freeKb * 1024) / PAGE_BYTES,
  LONG_BIT: 64, CLK_TCK: 100 }));

/** The variables by which start scripts size their server. Words of the GNU C library. */
export function* getconf(sys: Sys, [, name = '']: readonly string[]): Operation<number> {
  const value = /^_NPROCESSORS_(?:ONLN|CONF)$/.test(name) ? sys.seen().cores : CONFIGURATION.get(name);
  if (value === undefined) sys.stderr(`getconf: Unrecognized variable \`${name}'\n`);
  else sys.stdout(`${value}\n`);
  return value === undefined ? 2 : 0;
}

export function* nproc(sys: Sys): Operation<number> {
  const allowed = /^Cpus_allowed_list:\t(.*)$/m.exec(sys.files.read('/proc/self/status') ?? '')?.[1] ?? '';
  sys.stdout(`${processorsIn(allowed, sys.seen().cores).length}\n`);
  return 0;
}

export function* free(sys: Sys, argv: readonly string[]): Operation<number> {
  const parsed = busyboxOptions(sys, argv, 'bkmgth', '', { refused: 'th' });
  if (typeof parsed === 'number') return parsed;
  const unit = parsed.flags.has('m') ? 1024 : parsed.flags.has('g') ? 1_048_576 : 1;
  const column = (kilobytes: number): string => String(parsed.flags.has('b') ? kilobytes * 1024
    : Math.floor(kilobytes / unit)).padStart(12);
  const { totalKb, freeKb, sharedKb, cacheKb, availableKb } = MEMORY;
  sys.stdout('              total        used        free      shared  buff/cache   available\n'
    + `Mem:   ${column(totalKb)}${column(totalKb - freeKb - cacheKb)}${column(freeKb)}${column(sharedKb)}`
    + `${column(cacheKb)}${column(availableKb)}\nSwap:  ${column(0)}${column(0)}${column(0)}\n`);
  return 0;
}

export function* uptime(sys: Sys): Operation<number> {
  const minutes = Math.floor(sys.now() / (60 * SECOND));
  const [hours, days] = [Math.floor(minutes / 60), Math.floor(minutes / 1440)];
  const up = hours % 24 > 0 ? `${String(hours % 24).padStart(2)}:${String(minutes % 60).padStart(2, '0')}`
    : `${minutes % 60} min`;
  const time = clockText(calendarAt(sys.wallTime()));
  sys.stdout(` ${time} up ${days > 0 ? `${days} day${days === 1 ? '' : 's'}, ` : ''}${up},`
    + '  0 users,  load average: 0.00, 0.00, 0.00\n');
  return 0;
}

export function* sysctl(sys: Sys, argv: readonly string[]): Operation<number> {
  const parsed = busyboxOptions(sys, argv, 'neaqw', 'p');
  if (typeof parsed === 'number') return parsed;
  const { flags } = parsed;
  let exitCode = 0;
  const file = parsed.values.get('p');
  const listed = file === undefined ? '' : sys.files.read(absolutePath(sys.cwd, file));
  if (listed === undefined) throw new ProgramFailure(`can't open '${file!}': No such file or directory`, 1);
  const settings = listed.match(/^[ \t]*\w[^=\n]*=.*/gm)?.map((line) => line.replace(/\s*=\s*/, '=').trim()) ?? [];
  const asked = parsed.rest.flatMap((word) => {
    const below = keysBelow(sys, `/proc/sys/${word.replaceAll('.', '/')}`);
    return below.length > 0 ? below : [word];
  });
  const keys = flags.has('a') ? keysBelow(sys, '/proc/sys') : [...settings, ...asked];
  for (const word of keys) {
    const [key, value] = word.split('=');
    const path = `/proc/sys/${key!.trim().replaceAll('.', '/')}`;
    const text = sys.files.read(path);
    if (text === undefined) {
      exitCode = 1;
      if (!flags.has('e')) sys.stderr(`sysctl: error: '${key!}' is an unknown key\n`);
      continue;
    }
    if (value !== undefined) {
      const refused = sys.files.write(path, `${value}\n`);
      if (refused !== undefined) {
        exitCode = 1;
        sys.stderr(`sysctl: error setting key '${key!}': ${refused}\n`);
        continue;
      }
    }
    const shown = value ?? text.replace(/\n$/, '');
    if (!flags.has('q')) sys.stdout(flags.has('n') ? `${shown}\n` : `${key!} = ${shown}\n`);
  }
  return exitCode;
}

function keysBelow(sys: Sys, folder: string): string[] {
  return (sys.files.list(folder) ?? []).flatMap((name) => {
    const path = `${folder}/${name}`;
    return sys.files.list(path) === undefined ? [path.slice('/proc/sys/'.length).replaceAll('/', '.')]
      : keysBelow(sys, path);
  });
}

// `tc class`: the classes of htb, and the fixed ones of other qdiscs.

import {
  HTB_QUANTUM_BYTES,
  type HtbClassRow,
  type QdiscRow,
  TICK_NS,
  bandsOf,
  burstOf,
  levelOf,
  parseHtbClass,
  rateText,
  sizeText,
} from '@netreel/kernel';
import { type Call, REFUSED } from '../iproute2/call.js';
import { type Place, hex, qdiscsOf } from './place.js';
import { statistics } from './statistics.js';

/** `tc class add`, `change` and `replace`. */
export function setClass(call: Call, { link, parent, classId }: Place, verb: 'add' | 'change' | 'replace'): number {
  const [kind = '', ...options] = call.rest();
  if (kind !== 'htb') return call.fail(`tc: classes of "${kind}" are not simulated; those of htb are`);
  const settings = parseHtbClass(options, { rateToQuantum: 1 });
  if (typeof settings === 'string') return call.fail(settings);
  if (link === undefined) return call.fail('RTNETLINK answers: No such device', REFUSED);
  const qdisc = classId?.major || (parent?.major ?? 0);
  if (parent?.major && parent.major !== qdisc) return call.fail('RTNETLINK answers: Invalid argument', REFUSED);
  const spec = { qdisc, band: classId?.minor ?? 0, parent: parent?.minor ?? 0, options };
  const status = call.change((control) => control.traffic.setClass(link, verb, spec));
  const row = qdiscsOf(call.sys.net, link).find((each) => (qdisc === 0 ? each.parent === 0 : each.handle === qdisc));
  if (status !== 0 || row?.settings.kind !== 'htb' || options.includes('quantum')) return status;
  const quantum = Math.floor(settings.rate.bytesPerSecond / row.settings.rateToQuantum);
  const flaw = quantum < HTB_QUANTUM_BYTES.least ? 'small' : quantum > HTB_QUANTUM_BYTES.most ? 'big' : undefined;
  if (flaw === undefined || levelOf(row.classes!, spec.band) > 0) return 0;
  const name = hex(row.handle * 0x1_0000 + spec.band).toUpperCase();
  return call.fail(`Warning: sch_htb: quantum of class ${name} is ${flaw}. Consider r2q change.`, 0);
}

/** `tc class del`. */
export function deleteClass(call: Call, { link, parent, classId }: Place): number {
  if (link === undefined) return call.fail('RTNETLINK answers: No such device', REFUSED);
  const qdisc = classId?.major || (parent?.major ?? 0);
  return call.change((control) => control.traffic.deleteClass(link, qdisc, classId?.minor ?? 0));
}

/** `tc class show`: all of a link, or the one that `classid` names. */
export function showClasses(call: Call, { link, classId }: Place): number {
  const rows = link === undefined ? [] : qdiscsOf(call.sys.net, link);
  for (const row of rows) {
    const { handle, settings, classes = [] } = row;
    const isAsked = (band: number): boolean => !classId || (classId.major === handle && classId.minor === band);
    const leafOf = (band: number): string => {
      const leaf = rows.find((each) => each.parent === handle && each.band === band);
      return leaf === undefined ? '' : `leaf ${hex(leaf.handle)}: `;
    };
    for (let band = 1; band <= bandsOf(settings); band++) {
      if (!isAsked(band) || (leafOf(band) === '' && settings.kind === 'netem')) continue;
      call.print(`class ${settings.kind} ${hex(handle)}:${hex(band)} parent ${hex(handle)}: ${leafOf(band)}\n`);
    }
    const counted = call.options.statistics ? call.sys.net.gauges.qdiscDetails(link!, handle)?.classes : undefined;
    for (const each of classes.filter(({ band }) => isAsked(band))) {
      call.print(htbClassLine(call, row, each, leafOf(each.band)));
      if (!call.options.statistics) continue;
      const counters = counted?.get(each.band);
      const { lent = 0, borrowed = 0, tokensNs = each.rate.depthNs, ceilTokensNs = each.ceil.depthNs } = counters ?? {};
      call.print(
        `${statistics(counters)} lended: ${lent} borrowed: ${borrowed} giants: 0\n`
          + ` tokens: ${Math.floor(tokensNs / TICK_NS)} ctokens: ${Math.floor(ceilTokensNs / TICK_NS)}\n\n`,
      );
    }
  }
  return 0;
}

function htbClassLine({ options: { details } }: Call, qdisc: QdiscRow, row: HtbClassRow, leaf: string): string {
  const { band, parent, rate, ceil } = row;
  const major = hex(qdisc.handle);
  const level = levelOf(qdisc.classes!, band);
  const burst = (allowance: typeof rate): string => `${sizeText(burstOf(allowance))}${details ? '/1 mpu 0b' : ''}`;
  const words = [
    `class htb ${major}:${hex(band)} ${parent === 0 ? 'root' : `parent ${major}:${hex(parent)}`}`,
    level === 0 && `${leaf}prio ${row.priority}`,
    level === 0 && details && `quantum ${row.quantumBytes}`,
    `rate ${rateText(rate.bytesPerSecond)} ceil ${rateText(ceil.bytesPerSecond)}`,
    details && 'linklayer ethernet',
    `burst ${burst(rate)} cburst ${burst(ceil)}`,
    details && `level ${level}`,
  ];
  return `${words.filter(Boolean).join(' ')} \n`;
}

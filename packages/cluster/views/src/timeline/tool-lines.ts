// What the events of `tc`, `ip rule` and `ip route` with a table or metrics say, as the commands that cause them.

import { type FilterExtension, describeFilterExtension } from '@netreel/kernel';
import {
  type RouteMetricsRow,
  type RoutingRuleRow,
  formatRouteMetrics,
  formatRoutingRule,
  formatTable,
} from '@netreel/kernel';
import type { Telling } from './kernel-lines.js';
import { type Fields, type Names, cidr, ip } from './names.js';

const hex = (number: unknown): string => Number(number).toString(16);

const rule =
  (verb: string): Telling =>
  (fields, names) =>
    `${names.place(fields['netns'])}: ip rule ${verb} `
    + `pref ${Number(fields['priority'])} ${formatRoutingRule(fields as unknown as RoutingRuleRow)}`;

const route =
  (verb: string): Telling =>
  (fields, names) => {
    const { netns, kind, gateway, link, table } = fields;
    const way =
      kind !== 'unicast' ? '' : `${Number(gateway) === 0 ? '' : ` via ${ip(gateway)}`} on ${names.link(link)}`;
    return (
      `${names.place(netns)}: ip route ${verb} ${String(kind)} ${cidr(fields)}${way} `
      + `table ${formatTable(Number(table))}`
    );
  };

const metrics =
  (destinationOf: (fields: Fields) => string): Telling =>
  (fields, names) =>
    `${names.place(fields['netns'])}: the route to ${destinationOf(fields)}/${Number(fields['prefix'])} has `
    + formatRouteMetrics(fields['metrics'] as RouteMetricsRow);

const tc = ({ link, handle }: Fields, names: Names, words: string, rest = ''): string =>
  `${names.link(link)}: tc ${words} ${hex(handle)}: ${rest}`.trimEnd();

/** By the type of the record. */
export const TOOL_LINES: Readonly<Record<string, Telling>> = {
  RoutingRuleAdded: rule('add'),
  RoutingRuleDeleted: rule('del'),
  PolicyRouteAdded: route('add'),
  PolicyRouteDeleted: route('del'),
  RouteMetricsSet: metrics(({ destination }) => ip(destination)),
  Route6MetricsSet: metrics(({ destination }) => String(destination)),
  QdiscAdded: (fields, names) =>
    tc(
      fields,
      names,
      Number(fields['parent']) === 0
        ? 'qdisc add root handle'
        : `qdisc add parent ${hex(fields['parent'])}:${hex(fields['band'])} handle`,
      `${String(fields['kind'])} ${String(fields['options'])}`,
    ),
  QdiscChanged: (fields, names) => tc(fields, names, 'qdisc change handle', String(fields['options'])),
  QdiscDeleted: (fields, names) => tc(fields, names, 'qdisc del handle'),
  TrafficFilterAdded: (fields, names) =>
    tc(
      fields,
      names,
      'filter add parent',
      `prio ${Number(fields['priority'])} u32 match ${String(fields['keys'])} flowid :${hex(fields['band'])}`,
    ),
  TrafficFilterExtended: (fields, names) =>
    tc(
      fields,
      names,
      'filter change parent',
      `prio ${Number(fields['priority'])} ${describeFilterExtension(fields['extension'] as FilterExtension)}`,
    ),
  TrafficClassSet: (fields, names) =>
    tc(fields, names, 'class replace parent', `classid :${hex(fields['band'])} htb ${String(fields['options'])}`),
  TrafficClassDeleted: (fields, names) => tc(fields, names, 'class del parent', `classid :${hex(fields['band'])}`),
  TrafficFilterDeleted: (fields, names) => tc(fields, names, 'filter del parent', `prio ${Number(fields['priority'])}`),
};

// What a variant changes in the scenario beside its fault. It is compared with a run that has the same changes.

import { type QuirkName, writeDuration } from '@netreel/sim';
import type { Written } from './subject.js';

export interface Conditions {
  /** Requests to these ports enter at one node. A load balancer would try another node after a refusal, and hide it. */
  readonly unbalancedPorts?: readonly number[];
  /** HTTP requests stay in flight for this long. */
  readonly slowNs?: number;
  readonly keepsAlive?: true;
  /** The only known bugs that the engines have. */
  readonly bugs?: readonly QuirkName[];
}

export function withConditions(content: Written, conditions: Conditions = {}): Written {
  const { bugs } = conditions;
  const steps = (content['steps'] as readonly Written[]).map((step) =>
    ('workload' in step ? { ...step, workload: workloadWith(step['workload'] as Written, conditions) } : step));
  return { ...content, steps, ...(bugs && { behaviour: { faithful: bugs } }) };
}

function workloadWith(workload: Written, { unbalancedPorts = [], slowNs, keepsAlive }: Conditions): Written {
  const { to, via } = workload;
  if (typeof to !== 'string' || !URL.canParse(to)) return workload;
  const { protocol, port } = new URL(to);
  const isUnbalanced = unbalancedPorts.includes(Number(port) || (protocol === 'https:' ? 443 : 80));
  const manner = { ...(slowNs && { slow: writeDuration(slowNs) }), ...(keepsAlive && { 'keep-alive': true }) };
  return { ...workload, ...(isUnbalanced && Array.isArray(via) && { via: firstRoutes(via as string[]) }),
    ...(protocol !== 'tcp:' && manner) };
}

/** The first host for each name, of routes such as `host1` and `api.example.com=host1`. */
function firstRoutes(via: readonly string[]): string[] {
  const names = via.map((route) => route.slice(0, route.indexOf('=') + 1));
  return via.filter((_, index) => names.indexOf(names[index]!) === index);
}

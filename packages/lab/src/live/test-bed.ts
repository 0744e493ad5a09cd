// The lab that comes up where no file says another one.

import type { Scenario } from '@netreel/world';
import { readScenario } from '@netreel/scenario';

/** host1, host2 … on one underlay, with the router and what lies outside of it. */
export function testBed(hosts: number, seed?: number): Scenario {
  return readScenario('lab', `name: lab\nhosts: ${hosts}\ncoordinator: false\n`, seed);
}

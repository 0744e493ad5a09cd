// What the console's page runs. These files import no other code.

export { conclusionOf, verdictOfChecks } from './check-state.js';
export { describeWait, waitsOf, waterfallOf } from './calls/waterfall.js';
export { linkLoadsIn } from './map/link-loads.js';
export { withGaps } from './measure/gaps.js';
export { writeQuantity } from './measure/quantity.js';
export { faultsAt } from './faults-at.js';
export { factDifferences, mapFacts } from './map/map-facts.js';
export { detailLines, effectText } from './outage-words.js';
export { causeRows, isNeededFault } from './proved-cause.js';
export { quotedOutputs } from './quoted-outputs.js';

// All house rules in one test file: each source is read and parsed once for all of them.

import './costs.rules.js';
import './deploy.rules.js';
import './exports.rules.js';
import './layers.rules.js';
import './links.rules.js';
import './manifests.rules.js';
import './purity.rules.js';
import './records.rules.js';
import './sizes.rules.js';
import './words.rules.js';

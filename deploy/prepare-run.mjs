// The same as `netreel cluster prepare RUN FILE`, for deployments that start this script from a compiled checkout.

import { fileURLToPath } from 'node:url';
import netreel from '../dist/main.js';

await netreel.main(['cluster', 'prepare', ...process.argv.slice(2)], fileURLToPath(new URL('..', import.meta.url)));

// Loaded only for --store, because it brings in the client of stores.

import { fetchRun } from '@netreel/requests';
import { RunStore } from '@netreel/run-store';

export { fetchRun };

export const openStore = (location: string): Promise<RunStore> => RunStore.open(location);

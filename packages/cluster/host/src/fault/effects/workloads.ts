// What happens to the clients of checked workloads.

import type { AddedLoad } from '@netreel/process';
import { writeDuration } from '@netreel/sim';
import { counted } from '@netreel/text';
import type { Declarations } from './declaration.js';

export type WorkloadEffect = AddedLoad & { readonly workload: string };

export const WORKLOAD_EFFECTS: Declarations<WorkloadEffect> = {
  surge: {
    words: ({ workload, clients, operations }) =>
      `workload ${workload} has ${counted(clients, 'more client')} for ${counted(operations, 'operation')}`,
    written: ({ workload, clients, operations, everyNs, keys }) => ({
      surge: workload,
      clients,
      operations,
      every: writeDuration(everyNs),
      keys,
    }),
    isBearable: true,
  },
  subscribe: {
    words: ({ workload, readers }) =>
      `workload ${workload} has ${readers.length > 0 ? `more readers: ${readers.join(', ')}` : 'other rates'}`,
    written: ({ workload, readers, deletesPpm, trimEveryNs }) => ({
      subscribe: workload,
      ...(readers.length > 0 && { readers }),
      ...(deletesPpm !== undefined && { deletes: `${deletesPpm / 10_000}%` }),
      ...(trimEveryNs !== undefined && { 'trim-every': trimEveryNs === 0 ? 'never' : writeDuration(trimEveryNs) }),
    }),
    isBearable: true,
  },
  reshape: {
    words: ({ workload, weights, keys, sizeBytes, statementPauseNs, trimsAll }) => {
      const parts = [
        ...Object.entries(weights ?? {}).map(([type, weight]) => `the weight ${weight} for ${type}`),
        ...(keys === undefined ? [] : [counted(keys, 'key')]),
        ...(sizeBytes === undefined ? [] : [`${counted(sizeBytes, 'byte')} of padding`]),
        ...(statementPauseNs === undefined ? [] : [`up to ${writeDuration(statementPauseNs)} between statements`]),
        ...(trimsAll ? ['trims that empty its feed'] : []),
      ];
      return `workload ${workload} has ${parts.join(', ')}`;
    },
    written: ({ workload, weights, keys, sizeBytes, statementPauseNs, trimsAll }) => ({
      'reshape': workload,
      weights,
      keys,
      'size': sizeBytes,
      'statement-pause': statementPauseNs === undefined ? undefined : writeDuration(statementPauseNs),
      'trim-all': trimsAll,
    }),
    isBearable: true,
  },
  maintain: {
    words: ({ workload, everyNs }) => `workload ${workload} has maintenance every ${writeDuration(everyNs)}`,
    written: ({ workload, operations, everyNs }) => ({ maintain: workload, operations, every: writeDuration(everyNs) }),
    isBearable: true,
  },
};

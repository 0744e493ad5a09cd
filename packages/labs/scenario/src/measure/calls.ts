// The row of the source that measures calls between services. It joins the table of sources.ts.

import { METERS } from '@netreel/views';
import { z } from 'zod';
import { requestPattern, word } from '../values.js';
import { REQUEST_PARAMETERS, row, takeOfRequests } from './source-row.js';

export const CALLS_SOURCE = row({
  value: z
    .strictObject(
      {
        from: word.optional().describe('The host, container or service that calls (default: all)'),
        to: word.optional().describe('The one that is called (default: all)'),
        request: requestPattern.optional().describe('Only these, such as GET /prices/*, HGET or SELECT * FROM orders*'),
      },
      'expected from and to, such as { from: api, to: pricing }',
    )
    .describe('Measures the calls between services, such as { from: api, to: pricing }'),
  parameters: REQUEST_PARAMETERS,
  read({ from, to, request }, given, names) {
    const { take, unit } = takeOfRequests(METERS.calls.units, given, names);
    return { source: { kind: 'calls', from, to, request, take, withinNs: given.within }, unit };
  },
});

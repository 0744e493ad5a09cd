// The key `clone.evidence`.

import type { Evidence } from '@netreel/sim';
import { z } from 'zod';
import { probeShape } from './probe-shape.js';
import { flag, text, word } from '../values.js';

const signKeys = {
  kind: z.enum(['stall', 'stall-of-large', 'error', 'unrouted', 'attempt']).describe('What was seen'),
  text: word.describe('The sign as a sentence'),
  command: z
    .strictObject({ host: word.describe('Where to type it'), line: word.describe('What to type') })
    .optional()
    .describe('Shows the sign'),
  causes: z.array(text).optional().describe('Likely causes'),
};

const signShape = z
  .strictObject({ ...signKeys, certain: flag.optional().describe('The connection fails for certain') })
  .transform(({ certain, ...rest }) => ({ ...rest, ...(certain !== undefined && { isCertain: certain }) }));

const hintShape = z.strictObject({
  ...signKeys,
  from: word.describe('The service, or `HOST/CONTAINER`, that shows it'),
  target: word.optional().describe('The connection that it is about'),
  serves: z.array(text).optional().describe('The sites that it is about'),
});

const connectionShape = z
  .strictObject({
    'from': word.describe('A service, or `HOST/CONTAINER`'),
    'target': word.describe('Such as `db:5432`'),
    'source': z
      .enum(['log', 'kernel', 'health-check', 'attempt', 'setting', 'depends-on', 'link', 'label'])
      .describe('What shows the connection'),
    'key': text.optional().describe('The variable, option or label'),
    'failure': z
      .enum(['refused', 'timed-out', 'no-route', 'unknown-name', 'reset'])
      .optional()
      .describe('How it failed'),
    'success': text.optional().describe('What showed that it worked'),
    'signs': z.array(signShape).optional().describe('Signs of trouble'),
    'open': flag.optional().describe('It was open'),
    'unconfirmed': flag.optional().describe('It is only declared, so its failure is a warning'),
    'serves': z.array(text).optional().describe('The host names for which a reverse proxy uses it'),
    'shared-network': text.optional().describe('The network that Traefik should take in place of this one'),
  })
  .transform(({ open, unconfirmed, 'shared-network': sharedNetwork, ...rest }) => ({
    ...rest,
    ...(open !== undefined && { isOpen: open }),
    ...(sharedNetwork !== undefined && { sharedNetwork }),
    ...(unconfirmed && { isUnconfirmed: true }),
  }));

const troubleShape = z.strictObject({
  name: word.describe('A service, or `HOST/CONTAINER`'),
  kind: z.enum(['crashed', 'restarting', 'unhealthy', 'failing']).describe('What was wrong'),
  text: word.describe('The words that follow the name'),
  error: text.optional().describe('Why Docker could not start it'),
});

export const evidenceShape = z.strictObject({
  connections: z.array(connectionShape).default([]).describe('Observed and declared connections'),
  troubles: z.array(troubleShape).default([]).describe('Containers and services that were unwell'),
  hints: z.array(hintShape).optional().describe('What is too weak for a sign of trouble'),
  unchecked: z.array(text).default([]).describe('What was not looked at'),
  probe: probeShape.optional().describe('What `trace --probe` found'),
});

export const evidenceKeys = (evidence: Evidence): object => ({
  ...evidence,
  connections: evidence.connections.map(({ isOpen, signs, isUnconfirmed, sharedNetwork, ...rest }) => ({
    ...rest,
    'signs': signs?.map(({ isCertain, ...sign }) => ({ ...sign, certain: isCertain })),
    'open': isOpen,
    'unconfirmed': isUnconfirmed,
    'shared-network': sharedNetwork,
  })),
});

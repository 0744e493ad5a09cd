// The key `clone.evidence.probe`.

import { ATTEMPT_OUTCOMES } from '@netreel/sim';
import { z } from 'zod';
import { flag, text, word } from '../values.js';

const attemptShape = z.strictObject({
  from: word.describe('The sender'),
  target: word.describe('Such as `db:5432`'),
  scheme: z.enum(['http', 'https']).optional().describe('Of a GET'),
  addresses: z.array(word).default([]).describe('Those of the name, which the clone uses too'),
  assumed: flag.optional().describe('The name was not looked up'),
  outcome: z.enum(ATTEMPT_OUTCOMES).describe('How it ended'),
  status: z.number().int().optional().describe('Of HTTP'),
  bytes: z.number().int().optional().describe('How much of the body was read'),
  upgraded: flag.optional().describe('A redirect led from HTTP to HTTPS'),
  looped: flag.optional().describe('A redirect led to the same URL'),
  untrusted: flag.optional().describe('The certificate was not trusted'),
  resent: flag.optional().describe('Large packets were resent in vain'),
});

const gapShape = z.strictObject({
  from: word.describe('The host that they left'),
  to: word.describe('The host that they did not reach'),
  port: word.describe('Such as `4789/udp`'),
});

export const probeShape = z.strictObject({
  attempts: z.array(attemptShape).default([]).describe('Single real attempts'),
  gaps: z.array(gapShape).default([]).describe('Packets that were lost between hosts'),
  untried: z.array(text).default([]).describe('What was left out'),
});

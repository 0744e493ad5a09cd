// The Engine API's answers, read from the events that record them.

import type { ApiAnswer, OutputChunk } from '@netreel/docker-api';
import type { RecordNamed } from '@netreel/sim';
import type { hostEvents } from '../records.js';

export function answerOf({
  status,
  body,
  output,
  content,
  headers,
}: RecordNamed<typeof hostEvents, 'ApiAnswered'>): ApiAnswer {
  return {
    status,
    body,
    ...(output ? { output } : {}),
    ...(content ? { content } : {}),
    ...(headers ? { headers } : {}),
  } as unknown as ApiAnswer;
}

export function chunkOf({ stream, text }: RecordNamed<typeof hostEvents, 'ApiStreamed'>): OutputChunk {
  return { stream: stream as OutputChunk['stream'], text };
}

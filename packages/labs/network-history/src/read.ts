// Finds the reader of a history's file.

import { existsSync } from 'node:fs';
import type { NetworkHistory } from '@netreel/host';
import { TableError, type Text, textOf } from './table.js';
import { isCarried, readCarried } from './carried.js';
import { bytesOf, decodedText, mustFit, wholeOf } from './input.js';
import { readCapture } from './readers/capture/capture.js';
import { isCapture } from './readers/capture/file.js';
import { isDockerEvents, readDockerEvents } from './readers/docker-events.js';
import { readGrafana } from './readers/grafana.js';
import { isIperf, readIperf } from './readers/iperf.js';
import { isMahimahi, readMahimahi } from './readers/mahimahi.js';
import { isPingOutput, readPing } from './readers/ping.js';
import { isPrometheus, readPrometheus } from './readers/prometheus.js';
import { UnknownFormat, refusalOf } from './readers/refusals.js';
import { readHistoryTable } from './readers/table.js';
import { type Values, partsOfName } from './values.js';

/** Reads the sources that later packages know, such as runs. Undefined for any other path. */
export type OtherHistories = (path: string, written: string) => NetworkHistory | undefined;

const STREAMED_MEGABYTES_MAX = 2_000;
/** Of the formats that are read as a whole. */
const HELD_MEGABYTES_MAX = 100;
/** A scenario may hold a history, and is still none. */
const SCENARIO_KEY = /(?:^|\n)(?:hosts|steps):|^\s*\{[^]*"(?:hosts|steps)"\s*:\s*[[{\d]/;

/** Throws a TableError. */
export const readHistoryText = (text: string, values?: Values): NetworkHistory => readText(textOf(text), values);

/** Of a `historyName`. Undefined if there is no such file. Throws a TableError, or a UserError that names the file. */
export function readHistoryFile(name: string, others?: OtherHistories, written = name): NetworkHistory | undefined {
  const [path, values] = partsOfName(name);
  const other = others?.(path, partsOfName(written)[0]);
  if (other !== undefined || !existsSync(path)) return other && withoutValues(other, values);
  const bytes = bytesOf(path);
  mustFit(bytes, STREAMED_MEGABYTES_MAX, 'a history', 'keep a part, as with split, or editcap -s 128 for a capture');
  return isCapture(bytes.head) ? withoutValues(readCapture(bytes), values) : readText(decodedText(bytes), values);
}

function withoutValues(history: NetworkHistory, values: Values | undefined): NetworkHistory {
  if (values === undefined) return history;
  throw new TableError(`values has no effect, as a history of the format ${history.format} says what it measures`);
}

function readText(text: Text, values: Values | undefined): NetworkHistory {
  const { head } = text;
  const whole = (kind: string): string => {
    mustFit(text, HELD_MEGABYTES_MAX, kind, 'record a shorter time');
    return wholeOf(text);
  };
  if (isCarried(head)) return withoutValues(readCarried(wholeOf(text)), values);
  if (SCENARIO_KEY.test(head)) throw new UnknownFormat(head);
  if (isDockerEvents(head)) return withoutValues(readDockerEvents(text), values);
  if (isPrometheus(head)) return readPrometheus(textOf(whole('an answer of Prometheus')), values);
  if (isPingOutput(head)) return withoutValues(readPing(text), values);
  const refusal = refusalOf(head);
  if (refusal !== undefined) throw new TableError(refusal);
  if (isMahimahi(head)) return withoutValues(readMahimahi(text), values);
  if (isIperf(head)) return withoutValues(readIperf(whole('the JSON of iperf3')), values);
  const metrics = readGrafana(text, values);
  const table = metrics ?? readHistoryTable(text);
  if (table === undefined) throw new UnknownFormat(head);
  return metrics ?? withoutValues(table, values);
}

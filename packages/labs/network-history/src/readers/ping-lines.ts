// The shapes of the lines that ping prints. iputils translates all their words, so a shape has numbers, addresses and
// punctuation, and only those words that no program translates.

import { stripVTControlCharacters } from 'node:util';
import { MILLISECOND } from '@netreel/sim';

const ZERO = '0'.charCodeAt(0);
const IPV6_PART = String.raw`(?:[\da-f]{1,4}(?::[\da-f]{1,4}){0,6})?`;
const IPV6 = String.raw`(?:(?:[\da-f]{1,4}:){7}[\da-f]{1,4}|${IPV6_PART}::${IPV6_PART})(?:%\w+)?`;
const ADDRESS = String.raw`\d{1,3}(?:\.\d{1,3}){3}|${IPV6}`;
/** Further fields such as the TTL, and last the round trip. Its unit begins with m, or is in another script. */
const ROUND_TRIP =
  String.raw`\.?(?: [^\s=]{1,20} ?=-?\d+(?: \w{1,3})?){0,6} (?!ttl|TTL)[^\s=]{1,20}[=<] ?(\d+(?:[.,]\d*)?) ?`
  + String.raw`(?:m[a-z]{0,3}(?![a-z])|[^\0-\x7f\u03bc]+)(?=[^=]*$)`;
/** A special case of the next, which takes half of its time. */
const USUAL_ANSWER = /=(?<=seq=)(\d+) ttl=\d+ time=(\d+\.?\d*) ms$/;
const ANSWER = new RegExp(String.raw`=(?<=\b(?:icmp_[sr]eq|seq)=)(\d+)${ROUND_TRIP}`);
const TRANSLATED_ANSWER = new RegExp(String.raw`=(\d+)(?= [^\s=]{1,20} ?=\d+ )${ROUND_TRIP}`);
/** The size, a word or two, the host, and all up to the probe's number. */
const SENDER = new RegExp(
  String.raw`(?<!\d)\d+ (?:[^\s\d]{1,20} ){1,2}(${ADDRESS}|[\w.-]{1,255})(?: ?\((\S+)\))?(?![\w.])[^\d=]{1,30}$`,
);
const HAS_ADDRESS = new RegExp(ADDRESS);
/** PING, also in another script, the name, its address, and the size. */
const HEADER = new RegExp(
  String.raw`(?:PING|[^\P{Lu}A-Z]{4}) (?!\()([^\s(]+?)(?=[(:]| \()(?: ?\(([^\s()]+)(?: \((\S+)\))?\))?(:?) `
    + String.raw`.{0,80}?\d+(?: ?\(\d+\))? \p{L}`,
  'u',
);
const HEADER_6 = /PING6?\(\d+=.{0,20}\) \S+ --> (\S+)/;
const SHARE = /(?<![\d.,])(\d+(?:[.,]\d+)?) ?%|%(\d+(?:[.,]\d+)?)/;
const FIELD = /([^\s=(]{1,20}) ?=(\d+)|(icmp_seq) (\d+)/;
/** A failed system call, or an error of ICMP as the BSDs print it. */
const SEND_ERROR = /\b(?:sendto|sendmsg): |\d bytes from \S+(?: \(\S+\))?: [A-Z][a-z]+ [^=]+$/;
const FILLER = [
  // A rule, an interrupt, or the title of the statistics.
  /^(?:\^C|[^\p{L}\d])*$|--+ .* --+ *$/u,
  /\S\/\S.* = [\d.,]+\/[\d.,]+\/[\d.,]+|(?:^|\W)pipe \d+$/,
  // The BSDs print the header of a packet that an error of ICMP has quoted.
  /Vr HL TOS| [46] +[\da-f] +[\da-f]{2} [\da-f]{4} /,
  // A redirect ends with the next hop, and loses nothing.
  new RegExp(String.raw`\([^()]+: (?:\S+ \()?(?:${ADDRESS})\)+ *$`),
  // What -v says of the socket.
  /: (?:sock4\.fd|ai->ai_family): /,
  // A prompt, alone or with the command.
  /[$#%>] *(?:\S+=\S+ |sudo )*f?ping6? |\w@\S.*[$#%] *$/,
];

/** Without colours, the NULs that a crash leaves, and the no-break spaces and wide punctuation of translations. */
export const plainLine = (line: string): string =>
  /[^ -~]/.test(line) ? stripVTControlCharacters(line).replaceAll('\0', '').normalize('NFKC') : line;

/** Of digits with at most one point or comma. It is several times as fast as `Number` for a time of ping -D. */
export function decimalOf(text: string): number {
  let digits = 0;
  let divisor = 0;
  for (let at = 0; at < text.length; at++) {
    const digit = text.charCodeAt(at) - ZERO;
    divisor = digit < 0 ? 1 : divisor * 10;
    if (digit >= 0) digits = digits * 10 + digit;
  }
  return digits / (divisor || 1);
}

export const nanosecondsOf = (ms: string): number => Math.round(decimalOf(ms) * MILLISECOND);

/** The match begins at the `=` of the probe's number, and has that number and the round trip. */
export function answerIn(line: string): RegExpExecArray | null {
  const answer = USUAL_ANSWER.exec(line) ?? ANSWER.exec(line);
  if (answer !== null) return answer;
  const translated = TRANSLATED_ANSWER.exec(line);
  return translated && SENDER.test(line.slice(0, translated.index)) ? translated : null;
}

/** Of the text before an answer's `=`. `words` is its end, without a time or a logger's prefix. */
export function senderIn(before: string): { words: string; name: string; address: string } | undefined {
  const [words, name, address = name] = SENDER.exec(before) ?? [];
  return words === undefined ? undefined : { words, name: name!, address: address! };
}

export function headerIn(line: string): { before: string; name: string; address: string; first: number } | undefined {
  const header = HEADER_6.exec(line) ?? HEADER.exec(line);
  if (header === null) return undefined;
  const [, name, outer = name, address = outer, colon = ':'] = header;
  // Only iputils counts from 1, and only its header has no colon.
  return { before: line.slice(0, header.index), name: name!, address: address!, first: colon === '' ? 1 : 0 };
}

export interface RunSummary {
  readonly sent: number;
  readonly received: number;
  readonly lengthMs?: number | undefined;
}

/** Two counts in a row, and a later share of losses that follows from them. */
export function summaryIn(line: string): RunSummary | undefined {
  const share = SHARE.exec(line);
  if (share === null) return undefined;
  const percent = decimalOf(share[1] ?? share[2]!);
  const fields = line.slice(0, share.index).split(', ');
  const counts = fields.map((field) => Number(field.match(/\d+/g)?.at(-1)));
  const at = counts.findIndex((sent, place) => Math.abs(100 * (1 - counts[place + 1]! / sent) - percent) <= 1);
  const length = /^[^,]*, \D*(\d+) ?\p{L}+ *$/u.exec(line.slice(share.index + share[0].length));
  return at < 0 ? undefined : { sent: counts[at]!, received: counts[at + 1]!, lengthMs: Number(length?.[1] ?? 0) };
}

/**
 * A line that names one probe and has no answer: a time-out, or with an address an error of ICMP. `answerWords` are
 * those before an answer's number, and so end with a translation's word for it.
 */
export function lossIn(
  line: string,
  answerWords: string,
): { before: string; sequence: number; isError: boolean } | undefined {
  const field = FIELD.exec(line);
  if (field === null) return undefined;
  const [before, after] = [line.slice(0, field.index), line.slice(field.index + field[0].length)];
  const key = field[1] ?? field[3]!;
  if (after.includes('=') || !(/^icmp?_\w+$/.test(key) || answerWords.endsWith(` ${key}`))) return undefined;
  const isError = HAS_ADDRESS.test(before) && /^ \S.{3}/.test(after);
  // An answer that is cut off has at most the name of the TTL, where an error has its reason.
  if (!isError && HAS_ADDRESS.test(before) && SENDER.test(before + key)) return undefined;
  return { before, sequence: Number(field[2] ?? field[4]), isError };
}

export const isSendError = (line: string): boolean => SEND_ERROR.test(line);

export const isFiller = (line: string): boolean => FILLER.some((shape) => shape.test(line));

// docker tag, history, save, load and import.

import { fromBase64 } from '@netreel/docker-api';
import type { Json } from '@netreel/sim';
import { atLeast, between, type Command, exactly, none } from '../command.js';
import { readFile, standardInput, writeArchiveTo, writesToTerminal } from '../container/files.js';
import { ask, command, demand, request } from '../daemon.js';
import { flagTable } from '../flags/declare.js';
import { LISTING_FORMAT } from '../flags/format.js';
import { dig, listOf, numberOf, textOf } from '../json.js';
import { attempt, refuse, Refusal } from '../refusal.js';
import { dateText, unixSeconds } from '../table/calendar.js';
import { column, type Listing, readFormat, writeListing } from '../table/listing.js';
import { durationText, shortId, sizeText } from '../table/words.js';
import { messagesOf } from './messages.js';
import { goQuote } from '../template/number.js';
import { isImageId, readImageName, withTag } from './reference.js';

export const imageTag: Command = {
  paths: ['image tag', 'tag'],
  usage: 'SOURCE_IMAGE[:TAG] TARGET_IMAGE[:TAG]',
  about: 'Create a tag TARGET_IMAGE that refers to SOURCE_IMAGE',
  flags: flagTable(''),
  words: exactly(2),
  *run({ words }) {
    for (const word of words) checkReference(word);
    const name = withTag(readImageName(words[1]!));
    yield* command('POST', `/images/${words[0]!}/tag`, {
      repo: name.familiar.slice(0, name.familiar.length - name.tag.length - 1), tag: name.tag });
    return 0;
  },
};

function checkReference(text: string): void {
  const read = attempt(() => isImageId(text) || readImageName(text));
  if (!(read instanceof Refusal)) return;
  refuse(`Error parsing reference: ${goQuote(text)} is not a valid repository/tag: ${read.text}`);
}

const TITLES: ReadonlyMap<string, string> = new Map([['ID', 'IMAGE'], ['CreatedSince', 'CREATED'],
  ['CreatedAt', 'CREATED AT'], ['CreatedBy', 'CREATED BY'], ['Size', 'SIZE'], ['Comment', 'COMMENT']]);
const TABLE = '{{.ID}}\t{{if .CreatedSince }}{{.CreatedSince}}{{else}}N/A{{end}}\t{{.CreatedBy}}\t{{.Size}}\t'
  + '{{.Comment}}';
const WIDTH = 45;

function listing(now: number, whole: boolean, human: boolean): Listing<Json> {
  return {
    type: '*history.historyContext',
    titles: TITLES,
    columns: (line) => {
      const id = textOf(dig(line, 'Id'));
      const by = textOf(dig(line, 'CreatedBy')).replace(/\t/g, ' ');
      const created = numberOf(dig(line, 'Created'));
      const iso = dateText(created).replace(' ', 'T').replace(/ .*$/, 'Z');
      const size = numberOf(dig(line, 'Size'));
      return new Map([
        ['ID', column(() => (whole ? id : shortId(id)))],
        ['CreatedSince', column(() => (human ? `${durationText(unixSeconds(now) - created)} ago` : iso))],
        ['CreatedAt', column(() => iso)],
        ['CreatedBy', column(() => (whole || by.length <= WIDTH ? by : `${by.slice(0, WIDTH - 1)}…`))],
        ['Size', column(() => (human ? sizeText(size, 3) : String(size)))],
        ['Comment', column(() => textOf(dig(line, 'Comment')))],
      ]);
    },
  };
}

export const imageHistory: Command = {
  paths: ['image history', 'history'],
  usage: '[OPTIONS] IMAGE',
  about: 'Show the history of an image',
  flags: flagTable(`
${LISTING_FORMAT}  -H, --human             Print sizes and dates in human readable format
                          (default true)
      --no-trunc          Don't truncate output
      --platform string   Show history for the given platform
  -q, --quiet             Only show image IDs
`, { needs: { platform: { api: '1.48' } } }),
  words: exactly(1),
  *run({ flags, words, context, output }) {
    const { body } = yield* command('GET', `/images/${words[0]!}/history`);
    const typed = flags.text('format');
    const format = flags.bool('quiet') && (typed === '' || typed === 'table') ? { table: false, source: '{{.ID}}' }
      : readFormat(typed, TABLE);
    const human = !flags.changed('human') || flags.bool('human');
    writeListing(output, listing(context.now, flags.bool('no-trunc'), human), format, listOf(body));
    return 0;
  },
};

/** Those of every Linux that somebody may write to. */
const CHARACTER_DEVICE = /^\/dev\/(null|zero|full|u?random|tty\d*|console)$/;

export const imageSave: Command = {
  paths: ['image save', 'save'],
  usage: '[OPTIONS] IMAGE [IMAGE...]',
  about: 'Save one or more images to a tar archive (streamed to STDOUT by default)',
  flags: flagTable(`
  -o, --output string      Write to a file, instead of STDOUT
      --platform strings   Save only the given platform(s)
`, { needs: { platform: { api: '1.48' } } }),
  words: atLeast(1),
  *run({ flags, words, context, output }) {
    const file = flags.text('output');
    if (file === '' && writesToTerminal(context)) {
      refuse('cowardly refusing to save to a terminal. Use the -o flag or redirect');
    }
    if (CHARACTER_DEVICE.test(file)) refuse('failed to save image: cannot write to a character device file');
    const { content } = yield* command('GET', '/images/get', { names: words.join(',') });
    const bytes = fromBase64(content?.base64 ?? '');
    writeArchiveTo(file, bytes, { context, output });
    return 0;
  },
};

export const imageLoad: Command = {
  paths: ['image load', 'load'],
  usage: '[OPTIONS]',
  about: 'Load an image from a tar archive or STDIN',
  flags: flagTable(`
  -i, --input string       Read from tar archive file, instead of STDIN
      --platform strings   Load only the given platform(s)
  -q, --quiet              Suppress the load output
`, { needs: { platform: { api: '1.48' } } }),
  words: none,
  *run({ flags, context, output }) {
    const piped = context.files?.hasStreams === true && context.terminal !== true ? '/dev/stdin' : '';
    const file = flags.text('input') || piped;
    const bytes = file === '' ? new Uint8Array(0) : readFile(context, file);
    if (bytes.length === 0) refuse('requested load from stdin, but stdin is empty');
    const content = bytes.toBase64();
    const answer = demand(yield* ask({ ...request('POST', '/images/load', { quiet: '1' }), content }));
    for (const message of messagesOf(answer)) {
      const error = textOf(dig(message, 'errorDetail', 'message'));
      if (error !== '') refuse(error);
      output.write('stdout', textOf(dig(message, 'stream')));
    }
    return 0;
  },
};

export const imageImport: Command = {
  paths: ['image import', 'import'],
  usage: '[OPTIONS] file|URL|- [REPOSITORY[:TAG]]',
  about: 'Import the contents from a tarball to create a filesystem image',
  flags: flagTable(`
  -c, --change list       Apply Dockerfile instruction to the created image
  -m, --message string    Set commit message for imported image
      --platform string   Set platform if server is multi-platform capable
`),
  words: between(1, 2),
  *run({ flags, words, context, output }) {
    const content = readFile(context, words[0] === '-' ? standardInput(context) : words[0]!).toBase64();
    const answer = demand(yield* ask({ ...request('POST', '/images/create', { fromSrc: '-', repo: words[1] ?? '',
      message: flags.text('message'), changes: flags.list('change').join('\n') }), content }));
    for (const message of messagesOf(answer)) output.line(textOf(dig(message, 'status')));
    return 0;
  },
};

export const IMAGE_STORE: readonly Command[] = [imageTag, imageHistory, imageSave, imageLoad, imageImport];

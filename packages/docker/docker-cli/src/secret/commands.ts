// docker secret and docker config: two nouns with the same verbs.

import { fromBase64, textOf as textOfBytes } from '@netreel/docker-api';
import type { Json } from '@netreel/sim';
import { atLeast, between, type Command, exactly, none } from '../command.js';
import { standardInput } from '../container/files.js';
import { ask, command, refusalOf, request, succeeded } from '../daemon.js';
import { filterQuery } from '../filters.js';
import { label } from '../flags/checks.js';
import { flagTable } from '../flags/declare.js';
import { INSPECT_FORMAT, LISTING_FORMAT } from '../flags/format.js';
import { pairsOf } from '../flags/flags.js';
import { type Found, showAll } from '../inspect/show.js';
import { dig, jsonRecord, listOf, recordOf, textOf } from '../json.js';
import { refuse } from '../refusal.js';
import type { CliContext, Conversation } from '../step.js';
import { ageOf } from '../table/calendar.js';
import { column, labelColumn, type Listing, readFormat, writeListing } from '../table/listing.js';

export type SecretNoun = 'secret' | 'config';

/** The verbs of one of the two. */
export function secretCommands(noun: SecretNoun): readonly Command[] {
  return [createCommand(noun), listCommand(noun), inspectCommand(noun), removeCommand(noun)];
}

function createCommand(noun: SecretNoun): Command {
  const isSecret = noun === 'secret';
  return {
    paths: [`${noun} create`],
    usage: isSecret ? '[OPTIONS] SECRET [file|-]' : '[OPTIONS] CONFIG file|-',
    about: isSecret ? 'Create a secret from a file or STDIN as content' : 'Create a config from a file or STDIN',
    flags: flagTable(isSecret ? `
  -d, --driver string            Secret driver
  -l, --label list               Secret labels
      --template-driver string   Template driver
` : `
  -l, --label list               Config labels
      --template-driver string   Template driver
`, { checks: { label } }),
    words: isSecret ? between(1, 2) : exactly(2),
    *run({ flags, words, context, output }) {
      const driver = isSecret ? flags.text('driver') : '';
      if (driver !== '' && words[1] !== undefined) refuse('When using secret driver secret data must be empty');
      if (driver === '' && words[1] === undefined) refuse('secret file is required');
      const { body } = yield* command('POST', `/${noun}s/create`, {}, { Name: words[0]!,
        Labels: jsonRecord(pairsOf(flags.list('label'))), ...(driver === ''
          ? { Data: readContent(context, noun, words[1]!).toBase64() } : { Driver: { Name: driver } }),
        ...(flags.changed('template-driver') ? { Templating: { Name: flags.text('template-driver') } } : {}) });
      output.line(textOf(dig(body, 'ID')));
      return 0;
    },
  };
}

/** `-`: what the client is given on its standard input, where it is given anything. */
function readContent(context: CliContext, noun: SecretNoun, path: string): Uint8Array {
  const source = path === '-' ? 'STDIN' : path;
  const failed = (why: string): never => refuse(noun === 'secret' ? `error reading from ${source}: ${why}`
    : `Error reading content from "${path}": error reading from ${source}: ${why}`);
  if (path !== '-' && context.files?.kindOf(path) === 'folder') return failed(`read ${path}: is a directory`);
  const entry = context.files?.pack(path === '-' ? standardInput(context) : path)?.[0];
  if (entry?.kind === 'file' && entry.bytes.length > 0) return entry.bytes;
  return path === '-' || entry?.kind === 'file' ? failed('data is empty')
    : failed(`open ${path}: no such file or directory`);
}

function listCommand(noun: SecretNoun): Command {
  return {
    paths: [`${noun} ls`],
    synonyms: new Map([[`${noun} list`, `${noun} ls`]]),
    usage: '[OPTIONS]',
    about: `List ${noun}s`,
    flags: flagTable(`
  -f, --filter filter   Filter output based on conditions provided
${LISTING_FORMAT}  -q, --quiet           Only display IDs
`),
    words: none,
    *run({ flags, context, output }) {
      const { body } = yield* command('GET', `/${noun}s`, filterQuery(flags.list('filter')));
      const typed = flags.text('format');
      const quiet = flags.bool('quiet') && (typed === '' || typed === 'table');
      const driver = noun === 'secret' ? '\t{{.Driver}}' : '';
      const format = quiet ? { table: false, source: '{{.ID}}' }
        : readFormat(typed, `{{.ID}}\t{{.Name}}${driver}\t{{.CreatedAt}}\t{{.UpdatedAt}}`);
      const rows = [...listOf(body)].sort((a, b) => (nameOf(a) < nameOf(b) ? -1 : 1));
      writeListing(output, listing(noun, context.now), format, rows);
      return 0;
    },
  };
}

const nameOf = (row: Json): string => textOf(dig(row, 'Spec', 'Name'));

function listing(noun: SecretNoun, now: number): Listing<Json> {
  const ago = (row: Json, field: string): string => ageOf(textOf(dig(row, field)), now);
  return {
    type: `*${noun}.${noun}Context`,
    titles: new Map([['ID', 'ID'], ['Name', 'NAME'], ['Driver', 'DRIVER'], ['CreatedAt', 'CREATED'],
      ['UpdatedAt', 'UPDATED'], ['Labels', 'LABELS']]),
    columns: (row) => new Map([
      ...(noun === 'secret' ? [['Driver', column(() => textOf(dig(row, 'Spec', 'Driver', 'Name')))] as const] : []),
      ['Label', labelColumn(new Map(Object.entries(recordOf(dig(row, 'Spec', 'Labels')))
        .map(([key, value]) => [key, textOf(value)])))],
      ['ID', column(() => textOf(dig(row, 'ID')))], ['Name', column(() => nameOf(row))],
      ['CreatedAt', column(() => ago(row, 'CreatedAt'))], ['UpdatedAt', column(() => ago(row, 'UpdatedAt'))],
      ['Labels', column(() => labelsOf(row).join(','))],
    ]),
  };
}

const labelsOf = (row: Json): string[] =>
  Object.entries(recordOf(dig(row, 'Spec', 'Labels'))).map(([key, value]) => `${key}=${String(value)}`).sort();

function inspectCommand(noun: SecretNoun): Command {
  const find = function* (name: string): Conversation<Found> {
    const { body } = yield* command('GET', `/${noun}s/${name}`);
    return { body, type: noun === 'secret' ? 'Secret' : 'SwarmConfig' };
  };
  return {
    paths: [`${noun} inspect`],
    usage: `[OPTIONS] ${noun.toUpperCase()} [${noun.toUpperCase()}...]`,
    about: `Display detailed information on one or more ${noun}s`,
    flags: flagTable(`
${INSPECT_FORMAT}      --pretty          Print the information in a human friendly format
`),
    words: atLeast(1),
    *run({ flags, words, output }) {
      const isPretty = flags.bool('pretty') || flags.text('format') === 'pretty';
      if (!isPretty) return yield* showAll(output, flags.text('format'), words, find);
      if (flags.bool('pretty') && flags.changed('format')) {
        refuse('--format is incompatible with human friendly format');
      }
      const pages: string[] = [];
      for (const name of words) pages.push(page(noun, (yield* find(name)).body));
      output.write('stdout', pages.join(''));
      return 0;
    },
  };
}

function page(noun: SecretNoun, row: Json): string {
  const labels = labelsOf(row).map((each) => ` - ${each.replace(/=$/, '')}\n`);
  const listed = labels.length === 0 ? '' : `Labels:\n${labels.join('')}`;
  const at = (field: string): string => textOf(dig(row, field)).replace('T', ' ').replace('Z', ' +0000 utc');
  if (noun === 'secret') {
    return `ID:              ${textOf(dig(row, 'ID'))}\nName:              ${nameOf(row)}\n${listed}` +
      `Driver:            ${textOf(dig(row, 'Spec', 'Driver', 'Name'))}\n` +
      `Created at:        ${at('CreatedAt')}\nUpdated at:        ${at('UpdatedAt')}\n`;
  }
  const data = textOfBytes(fromBase64(textOf(dig(row, 'Spec', 'Data'))) ?? new Uint8Array());
  return `ID:\t\t\t${textOf(dig(row, 'ID'))}\nName:\t\t\t${nameOf(row)}\n${listed}` +
    `Created at:            \t${at('CreatedAt')}\nUpdated at:            \t${at('UpdatedAt')}\nData:\n${data}\n`;
}

function removeCommand(noun: SecretNoun): Command {
  return {
    paths: [`${noun} rm`],
    synonyms: new Map([[`${noun} remove`, `${noun} rm`]]),
    usage: `${noun.toUpperCase()} [${noun.toUpperCase()}...]`,
    about: `Remove one or more ${noun}s`,
    flags: flagTable(''),
    words: atLeast(1),
    *run({ words, output }) {
      const refusals: string[] = [];
      for (const name of words) {
        const answer = yield* ask(request('DELETE', `/${noun}s/${name}`));
        if (succeeded(answer)) output.line(name);
        else refusals.push(refusalOf(answer).text);
      }
      return refusals.length === 0 ? 0 : refuse(refusals.join('\n'));
    },
  };
}

// Adds a file to an item that the visitor has just made, by a form that only the item's own pages have.

import { headerOf } from '@netreel/scenario';
import { type Exchange, textOf } from '../../http/exchange.js';
import type { Visited } from '../../http/lab-client.js';
import { isSuccess } from '../../http/status.js';
import { slotsOf } from '../../http/template.js';
import type { LabScript } from '../../script/trial-lab.js';
import { signatureOf } from './entrance.js';
import { findFile } from './find-file.js';
import {
  FormSender,
  type FormWrite,
  distinctAttempts,
  mayWrite,
  targetOf,
  tokenPageOf,
  uploadAttempts,
} from './form-writes.js';
import { fileControls } from './form.js';
import { HARMFUL, wordsOfUrl } from './frontier.js';
import { type Form, type Page, openPage, pageOf } from './page.js';
import { Visit } from './visit.js';

interface Item {
  readonly url: URL;
  /** The part of its URL that tells it from other items. */
  readonly id: string;
  /** The requests that make it, and that give its id. */
  readonly exchanges: readonly Visited[];
}

const LEADS_TO_FILES = /attach|upload|file|photo|image|picture|document|media|edit/;
const SUBPAGES_MAX = 2;
/** The last word with a digit in a path or a query, and what stands before it. */
const LAST_ID = /([a-z_]*[/=])([\w-]*\d[\w-]*)\D*$/i;

/** `tried`: the signatures of the forms that need no further try. */
export function* tryItemUpload(visit: Visit, write: FormWrite, tried: Set<string>): LabScript<void> {
  for (const item of itemsOf(visit, write)) {
    const page = yield* openPage(visit.browser, item.url);
    if (!isSuccess(page.exchange) || !textOf(page.exchange).includes(write.text)) continue;
    const form = yield* findUploadForm(visit, item, page, tried);
    if (form === undefined) continue;
    tried.add(signatureOf(form));
    return yield* upload(visit, item, page, form, write.text);
  }
}

/** The page to which the write redirects, and the link that has its text. */
function itemsOf(visit: Visit, { form, answer, readBack, text }: FormWrite): Item[] {
  if (readBack === undefined) return [];
  const before = tokenPageOf(form);
  const withId = (exchange: Visited, id: string, place: string): Visited => {
    const namesakes = slotsOf(answer.request).flatMap(({ name, value }) => (value === id ? [name] : []));
    return id.includes(text) ? exchange : { ...exchange, newItem: { id, place, namesakes } };
  };
  const items: Item[] = [];
  const target = targetOf(visit, answer);
  const [, stem, id] = LAST_ID.exec(target ? target.pathname + target.search : '') ?? [];
  if (target && id && target.href !== form.page.request.url.href) {
    const expression = new RegExp(`.*${stem!}([\\w-]*\\d[\\w-]*)`);
    if (id.includes(text) || expression.exec(headerOf(answer.response, 'location')!)?.[1] === id) {
      items.push({
        url: target,
        id,
        exchanges: [...before, withId(answer, id, `header location ${String(expression)}`)],
      });
    }
  }
  for (const url of pageOf(visit.browser, readBack).links) {
    const [, stem, id] = LAST_ID.exec(url.pathname + url.search) ?? [];
    if (id === undefined || HARMFUL.test(wordsOfUrl(url)) || items.some((each) => each.url.href === url.href)) continue;
    const place = String(new RegExp(`href=[^>]*${stem!}([\\w-]+)[^>]*>(?:(?!</a>)[^])*?\${id}\\b`));
    const found = new RegExp(place.slice(1, -1).replace('${id}', text)).exec(textOf(readBack))?.[1];
    if (id.includes(text)) return [...items, { url, id, exchanges: [...before, answer] }];
    if (found === id) return [...items, { url, id, exchanges: [...before, answer, withId(readBack, id, place)] }];
  }
  return items;
}

/** On the item's page, or behind one of its links, such as `Add an attachment`. */
function* findUploadForm(visit: Visit, { id }: Item, own: Page, tried: Set<string>): LabScript<Form | undefined> {
  const namesItem = ({ pathname, search }: URL): boolean => (pathname + search).split(/[^\w-]/).includes(id);
  const formOn = ({ forms }: Page): Form | undefined =>
    forms.find(
      (form) =>
        fileControls(form).length > 0
        && mayWrite(form)
        && !tried.has(signatureOf(form))
        && (namesItem(form.action) || form.controls.some(({ value }) => value === id)),
    );
  const links = own.links.filter((url) => {
    const words = `${wordsOfUrl(url)} ${own.labels?.get(url.href) ?? ''}`;
    return (
      namesItem(url) && url.href !== own.exchange.request.url.href && LEADS_TO_FILES.test(words) && !HARMFUL.test(words)
    );
  });
  let form = formOn(own);
  for (const url of links.slice(0, SUBPAGES_MAX)) form ??= formOn(yield* openPage(visit.browser, url));
  return form;
}

/**
 * An upload has worked if its bytes come back. A server may also convert a file, or show it on no page. The drill can
 * still follow such a file on the disk, so the likeliest of those uploads is kept.
 */
function* upload(visit: Visit, item: Item, own: Page, first: Form, text: string): LabScript<void> {
  const sender = new FormSender(visit, first);
  const mentionsOn = (page: Exchange): number => textOf(page).split(new RegExp(`href=|src=|${text}`)).length;
  const earlier = [own.exchange, first.page];
  let kept: { exchanges: Visited[]; page: Visited; isShown: boolean } | undefined;
  for (const attempt of distinctAttempts(first, uploadAttempts())) {
    const sent = yield* sender.send(attempt, text);
    if (sent === undefined) continue;
    const { answer, form } = sent;
    const { exchange: page } = yield* openPage(visit.browser, item.url);
    if (!isSuccess(page) || !textOf(page).includes(text)) break;
    const exchanges = [...item.exchanges, ...tokenPageOf(form), answer];
    const download = yield* findFile(visit.browser, { upload: answer, text, page, earlier });
    if (download !== undefined) return visit.uploaded(exchanges, page, true, download);
    earlier.push(page);
    const isShown = mentionsOn(page) > mentionsOn(own.exchange);
    const isBetter = isShown ? !kept?.isShown : kept === undefined && mayBeTaken(visit, form, answer);
    if (isBetter) kept = { exchanges, page, isShown };
  }
  if (kept !== undefined) visit.uploaded(kept.exchanges, kept.page, true);
}

/** A server that refuses a form shows it again, and may have put its file aside for the next try. */
function mayBeTaken(visit: Visit, form: Form, answer: Visited): boolean {
  if (targetOf(visit, answer) !== undefined) return true;
  const isFormBack = pageOf(visit.browser, answer).forms.some((each) => signatureOf(each) === signatureOf(form));
  return !isFormBack && answer.reach.stored.some((each) => !each.includes('/'));
}

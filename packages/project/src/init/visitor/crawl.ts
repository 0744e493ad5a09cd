// Follows a site's links, and looks for forms that write.

import { redirectOf } from '../har/select.js';
import type { LabScript } from '../trial-lab.js';
import { findText } from './action.js';
import { type Outgoing, type Visited, isAccepted, isSuccess } from './browser.js';
import { signatureOf } from './entrance.js';
import { contentFiller, requiredFiller } from './field-values.js';
import { passwordCount, submission, typedControls } from './form.js';
import { Frontier, HARMFUL } from './frontier.js';
import { AS_BROWSER, CREATES, type Form, type Page, openPage } from './page.js';
import { Visit } from './visit.js';

const PAGES_MAX = 45;
const FORMS_MAX = 16;

export function* crawl(visit: Visit): LabScript<void> {
  const { browser } = visit;
  const frontier = new Frontier(visit.starts, CREATES);
  const tried = new Set<string>();
  for (let count = 0; count < PAGES_MAX && !visit.hasEnough(); count++) {
    const link = frontier.next();
    if (link === undefined) return;
    const page = yield* openPage(browser, link.url);
    if (!isSuccess(page.exchange)) continue;
    visit.see(page);
    frontier.add(page, link);
    for (const form of page.forms.filter(mayWrite)) {
      if (tried.has(signatureOf(form)) || tried.size >= FORMS_MAX || visit.hasEnough()) continue;
      tried.add(signatureOf(form));
      yield* tryForm(visit, form, link.referrer);
    }
  }
}

/** A changed setting could lock the visitor out, and a new password would. */
function mayWrite(form: Form): boolean {
  const method = form.controls.find(({ name }) => name === '_method')?.value ?? '';
  const words = `${form.words} ${method.toLowerCase()}`;
  const isSetting = /setting|option|pref|config|password|\blog ?in\b|\bsign ?in\b/.test(words);
  return (
    passwordCount(form) === 0
    && form.controls.some(({ type }) => type !== 'hidden')
    && !HARMFUL.test(words)
    && !isSetting
  );
}

/** The second attempt also fills the fields that look optional, and the third only required ones. */
const ATTEMPTS: readonly ((form: Form, text: string) => Outgoing)[] = [
  (form, text) => submission(form, contentFiller(text), typedControls(form).length === 0 ? text : undefined),
  (form, text) => submission(form, contentFiller(text, true), text),
  (form, text) => submission(form, requiredFiller(text)),
];

function* tryForm(visit: Visit, first: Form, referrer: URL | undefined): LabScript<void> {
  const { browser } = visit;
  const sample = browser.uniqueText();
  const bodies = ATTEMPTS.map((filled) => filled(first, sample).body!);
  let form: Form | undefined = first;
  for (const [index, filled] of ATTEMPTS.entries()) {
    if (index > 0) {
      const isBare = filled === ATTEMPTS.at(-1) && !bodies[index]!.includes(sample);
      if (isBare || bodies.indexOf(bodies[index]!) < index) continue;
      const { forms }: Page = yield* openPage(browser, first.page.request.url);
      form = forms.find((each) => signatureOf(each) === signatureOf(first));
    }
    if (form === undefined) return;
    const text = browser.uniqueText();
    const answer = yield* browser.send(filled(form, text));
    if (!isAccepted(answer)) visit.refusedWrite ??= answer;
    else if (yield* keepIfWrite(visit, form, answer, text, referrer)) return;
  }
}

function* keepIfWrite(
  visit: Visit,
  { page, controls }: Form,
  answer: Visited,
  text: string,
  referrer: URL | undefined,
): LabScript<boolean> {
  const { browser } = visit;
  const location = redirectOf(answer);
  const target = location && browser.resolve(location.href);
  const urls = [target, page.request.url, referrer, browser.site.url].filter((url) => url !== undefined);
  const hasText = answer.request.body!.text!.includes(text);
  const readBack = hasText
    ? yield* findText(
        browser,
        text,
        urls.map((url) => ({ url, headers: AS_BROWSER })),
      )
    : undefined;
  // A job or a vote never comes back, but gets to a service that its page does not.
  const reachesMore = answer.reach.reached.some((service) => !page.reach.reached.includes(service));
  if (readBack === undefined && !reachesMore) return false;
  const isOwnPage =
    target !== undefined
    && readBack?.request.url.href === target.href
    && /\d/.test(target.pathname)
    && target.pathname !== page.request.url.pathname;
  const needsPage = controls.some(({ type }) => type === 'hidden');
  visit.wrote(needsPage ? [page, answer] : [answer], readBack, isOwnPage);
  return true;
}

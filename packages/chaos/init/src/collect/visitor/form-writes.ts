// Sends a form until it writes: first without files, and then with one in each of its file fields.

import { redirectOf } from '../../http/exchange.js';
import type { Outgoing, Visited } from '../../http/lab-client.js';
import { SHORT_STEM } from '../../http/markers.js';
import { isAccepted } from '../../http/status.js';
import type { LabScript } from '../../script/trial-lab.js';
import { signatureOf } from './entrance.js';
import { type Filler, contentFiller, requiredFiller } from './field-values.js';
import { FILE_FORMATS, fileFiller } from './file-values.js';
import { findFile } from './find-file.js';
import { findText } from './find-text.js';
import { fileControls, passwordCount, submission, typedControls } from './form.js';
import { HARMFUL } from './frontier.js';
import { AS_BROWSER, type Form, openPage } from './page.js';
import { Visit } from './visit.js';

/** One way to fill a form in. Without `format`, its file fields stay empty. */
export interface Attempt {
  readonly fill: (text: string) => Filler;
  readonly format?: number;
}

export interface FormWrite {
  readonly form: Form;
  readonly attempt: Attempt;
  readonly text: string;
  readonly answer: Visited;
  readonly readBack: Visited | undefined;
  /** The response that had the bytes of its file. */
  readonly download?: Visited;
}

/** The second also fills the fields that look optional, and the third only required ones. */
const FILLERS: readonly Attempt['fill'][] = [contentFiller, (text) => contentFiller(text, true), requiredFiller];

/** A changed setting could lock the visitor out, and a new password would. */
export function mayWrite(form: Form): boolean {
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

/**
 * Keeps the write without files beside that with them, since a server may refuse the same file twice.
 * Returns the first that it keeps.
 */
export function* tryForm(visit: Visit, form: Form, referrer: URL | undefined): LabScript<FormWrite | undefined> {
  const files = fileControls(form);
  const needsFile =
    files.some(({ attributes }) => 'required' in attributes) || (files.length > 0 && typedControls(form).length === 0);
  const sender = new FormSender(visit, form);
  function* writeBy(attempt: Attempt): LabScript<FormWrite | undefined> {
    const text = visit.browser.fittingText((each) => requestOf(form, attempt, each));
    return yield* writeOf(visit, yield* sender.send(attempt, text), referrer);
  }
  let plain: FormWrite | undefined;
  const plainAttempts = needsFile ? [] : FILLERS.map((fill) => ({ fill }));
  for (const attempt of distinctAttempts(form, plainAttempts)) plain ??= yield* writeBy(attempt);
  if (plain !== undefined) keep(visit, plain, false);
  if (files.length === 0) return plain;
  const upload = yield* bestUpload(visit, form, plain, writeBy);
  if (upload !== undefined && (upload.readBack ?? !plain?.readBack)) keep(visit, upload, plain !== undefined);
  return plain?.readBack ? plain : (upload ?? plain);
}

/**
 * The first upload whose bytes come back, or else whose text does. A server may refuse a format with a page that has
 * the status 200, or save the item without its file.
 */
function* bestUpload(
  { browser }: Visit,
  form: Form,
  plain: FormWrite | undefined,
  writeBy: (attempt: Attempt) => LabScript<FormWrite | undefined>,
): LabScript<FormWrite | undefined> {
  const earlier = [form.page, ...(plain?.readBack ? [plain.readBack] : [])];
  let best: FormWrite | undefined;
  for (const attempt of distinctAttempts(form, uploadAttempts(plain?.attempt.fill))) {
    if (best?.readBack && best.attempt.fill !== attempt.fill) break;
    const write = yield* writeBy(attempt);
    if (write?.readBack === undefined) {
      best ??= write;
      continue;
    }
    const { answer, text, readBack } = write;
    const download = yield* findFile(browser, { upload: answer, text, page: readBack, earlier });
    if (download !== undefined) return { ...write, download };
    earlier.push(readBack);
    if (best?.readBack === undefined) best = write;
  }
  return best;
}

/** `known`: the filler with which the form was taken. */
export function uploadAttempts(known?: Attempt['fill']): Attempt[] {
  const fillers = known ? [known] : FILLERS;
  return fillers.flatMap((fill) => FILE_FORMATS.map((format) => ({ fill, format })));
}

/** Without those that send the same as an earlier one, or that leave out the text which an earlier one has. */
export function distinctAttempts(form: Form, attempts: readonly Attempt[]): Attempt[] {
  const text = `${SHORT_STEM}0000`;
  const bodies = attempts.map((each) => requestOf(form, each, text).body!);
  return attempts.filter(
    ({ fill }, index) =>
      bodies.indexOf(bodies[index]!) === index
      && (index === 0 || fill !== requiredFiller || bodies[index]!.includes(text)),
  );
}

const requestOf = (form: Form, { fill, format }: Attempt, text: string): Outgoing =>
  submission(form, fill(text), format === undefined ? undefined : fileFiller(text, format));

/** A form's token may be valid only once, so each attempt after the first opens its page again. */
export class FormSender {
  private isUsed = false;

  constructor(
    private readonly visit: Visit,
    private readonly first: Form,
  ) {}

  /** Undefined if the form is gone, or the server refuses it. */
  *send(attempt: Attempt, text: string): LabScript<Omit<FormWrite, 'readBack'> | undefined> {
    const { visit, first } = this;
    if (this.isUsed && visit.browser.isExhausted) return undefined;
    const forms = this.isUsed ? (yield* openPage(visit.browser, first.page.request.url)).forms : [first];
    this.isUsed = true;
    const form = forms.find((each) => signatureOf(each) === signatureOf(first));
    if (form === undefined) return undefined;
    const answer = yield* visit.browser.send(requestOf(form, attempt, text));
    if (isAccepted(answer)) return { form, attempt, text, answer };
    visit.refusedWrite ??= answer;
    return undefined;
  }
}

/** Undefined if nothing shows that the request has written. */
function* writeOf(
  visit: Visit,
  sent: Omit<FormWrite, 'readBack'> | undefined,
  referrer: URL | undefined,
): LabScript<FormWrite | undefined> {
  if (sent === undefined) return undefined;
  const { browser } = visit;
  const { form, answer, text } = sent;
  const pages = [targetOf(visit, answer), form.page.request.url, referrer, browser.site.url].flatMap((url) =>
    url ? [{ url, headers: AS_BROWSER }] : [],
  );
  const readBack = answer.request.body!.text!.includes(text) ? yield* findText(browser, text, pages) : undefined;
  // A job or a vote never comes back, but gets to a service that its page does not.
  const reachesMore = answer.reach.reached.some((service) => !form.page.reach.reached.includes(service));
  return readBack !== undefined || reachesMore ? { ...sent, readBack } : undefined;
}

function keep(visit: Visit, { form, answer, readBack, download }: FormWrite, addsUpload: boolean): void {
  const target = targetOf(visit, answer);
  const isOwnPage =
    target !== undefined
    && readBack?.request.url.href === target.href
    && /\d/.test(target.pathname)
    && target.pathname !== form.page.request.url.pathname;
  const exchanges = [...tokenPageOf(form), answer];
  if (addsUpload) visit.uploaded(exchanges, readBack, isOwnPage, download);
  else visit.wrote(exchanges, readBack, isOwnPage);
}

/** The form's page, if a workload has to take hidden fields from it. */
export const tokenPageOf = ({ page, controls }: Form): Visited[] =>
  controls.some(({ type }) => type === 'hidden') ? [page] : [];

/** Where an answer redirects to, within the site. */
export function targetOf({ browser }: Visit, answer: Visited): URL | undefined {
  const location = redirectOf(answer);
  return location && browser.resolve(location.href);
}

// Fills a form in, and makes the request that a browser would send.

import { multipartBody } from '@netreel/views';
import { wordsOf } from '../har/values.js';
import type { Outgoing } from './browser.js';
import type { Filler } from './field-values.js';
import { AS_BROWSER, type Control, type Form } from './page.js';

export type Part = readonly [name: string, value: string, fileName?: string];

const UNTYPED = ['hidden', 'submit', 'checkbox', 'radio', 'select', 'file'];

export const typedControls = ({ controls }: Form): Control[] =>
  controls.filter(({ type, attributes }) => !UNTYPED.includes(type) && !('readonly' in attributes));

export const passwordCount = ({ controls }: Form): number => controls.filter(({ type }) => type === 'password').length;

/** With `fileText`, an input for a file gets a text file of that name and content. */
export function submission(form: Form, fill: Filler, fileText?: string): Outgoing {
  const typed = typedControls(form);
  const parts = form.controls.flatMap((control): Part[] => {
    const { name, type, value, attributes, options } = control;
    const isRequired = 'required' in attributes || attributes['aria-required'] === 'true';
    if (type === 'file') {
      return form.isMultipart && fileText ? [[name, fileText, `${fileText}.txt`]] : [];
    }
    if (type === 'checkbox' || type === 'radio') {
      return isChecked(form, control) ? [[name, attributes['value'] ?? 'on']] : [];
    }
    if (type === 'select' && value === '') {
      const choice = isRequired ? options.find(Boolean) : undefined;
      return choice === undefined && 'multiple' in attributes ? [] : [[name, choice ?? '']];
    }
    const isAlone = typed.filter((each) => each.type !== 'password').length === 1;
    // A name such as `user[city]` begins with its model, which says nothing about the field.
    const field = { words: wordsOf(name.replace(/^(user|account)\[/, '')), type, isRequired: isRequired || isAlone };
    return [[name, (typed.includes(control) ? fill(field, value) : undefined) ?? value]];
  });
  const { contentType, body } = encodeForm(parts, form.isMultipart);
  // Frameworks check the origin of a form over HTTPS.
  const headers = { ...AS_BROWSER, 'content-type': contentType, 'origin': form.action.origin };
  return { method: 'POST', url: form.action, headers, body };
}

function isChecked({ controls }: Form, control: Control): boolean {
  const { name, type, attributes } = control;
  if ('checked' in attributes) return true;
  if (type === 'checkbox') {
    return 'required' in attributes || /terms|agree|accept|consent/i.test(name);
  }
  const group = controls.filter((each) => each.name === name);
  return group[0] === control && !group.some((each) => 'checked' in each.attributes);
}

export function encodeForm(parts: readonly Part[], isMultipart: boolean): { contentType: string; body: string } {
  // Servers take a form without files in either encoding, and the plain one reads better.
  if (!isMultipart || parts.every(([, , fileName]) => fileName === undefined)) {
    const pairs = parts.map(([name, value]): [string, string] => [name, value]);
    return { contentType: 'application/x-www-form-urlencoded', body: new URLSearchParams(pairs).toString() };
  }
  const { type, text } = multipartBody(
    parts.map(([field, value, name]) => ({ field, name, type: name && 'text/plain', text: value })),
  );
  return { contentType: type, body: text };
}

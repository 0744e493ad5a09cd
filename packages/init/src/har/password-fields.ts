// A page tells which inputs take passwords, whatever their names are.

import type { HarEntry } from '@netreel/scenario';
import { pageFields } from '@netreel/views';
import { type Exchange, textOf } from './select.js';

/** `pages` include those that are not repeated: a login form may come with the status 401. */
export function withPasswordFields(exchanges: readonly Exchange[], pages: readonly HarEntry[]): Exchange[] {
  const passwordFields = new Set(pages.flatMap(passwordFieldsOf));
  return exchanges.map((each) => ({ ...each, request: { ...each.request, passwordFields } }));
}

/** A script may send an input under its id. */
function passwordFieldsOf(page: HarEntry): string[] {
  if (!page.response?.mediaType.includes('html') || !/password/i.test(textOf(page))) return [];
  return pageFields(textOf(page), page.request.url.href)
    .filter(
      ({ attributes: { type = '', autocomplete = '' } }) =>
        type.toLowerCase() === 'password' || /\bcurrent-password\b/i.test(autocomplete),
    )
    .flatMap(({ name, attributes }) => name || attributes['id'] || []);
}

// Finds and masks the passwords of the URLs in a text, also those with characters that are not percent-encoded.

import { CREDENTIAL_PARAMETER, PARAMETER, PASSWORD_PARAMETER } from './url-parts.js';

/** A password without a slash. It may have any other character, also quotes. */
const IN_LOGIN = String.raw`://[^\s:/@]*:((?:(?!${CREDENTIAL_PARAMETER.source})[^\s/])+)@`;
const USER = String.raw`://[^\s:/"'[]*:`;
/** Paths of the web often have an `@`. There, a port or a complete login rules out a password with a slash. */
const BEFORE_ODD_PASSWORD = String.raw`(?:(?<!https?|wss?)${USER}|${USER}(?![\d$%{<]|[^\s/]*@))`;
/** A password with a slash, or of a user with an `@`. */
const IN_ODD_LOGIN = String.raw`${BEFORE_ODD_PASSWORD}((?:(?!${PARAMETER}|://)[^\s"'\\])+)@(?!sha256:)(?=[\w[$])`;
const IN_QUERY = String.raw`${PASSWORD_PARAMETER}(?<=://[^\s"]{1,2000})((?:(?![;&][A-Za-z_][\w.-]*=)[^\s"'\\])+)`;

/** The first group of each finds passwords of the URLs in a text. Their matches can overlap. */
export const URL_PASSWORDS: readonly RegExp[] = [IN_QUERY, IN_ODD_LOGIN, IN_LOGIN].map(
  (source) => new RegExp(source, 'dgi'),
);

/** The text with `mask` in the place of each password of its URLs. */
export function maskUrlPasswords(text: string, mask = '***'): string {
  const spans = URL_PASSWORDS.flatMap((pattern) => Array.from(text.matchAll(pattern), ({ indices }) => indices![1]!));
  let masked = '';
  let shownFrom = 0;
  for (const [start, end] of spans.sort(([one], [other]) => one - other)) {
    if (start >= shownFrom) masked += text.slice(shownFrom, start) + mask;
    shownFrom = Math.max(shownFrom, end);
  }
  return masked + text.slice(shownFrom);
}

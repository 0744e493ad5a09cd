// Splits URLs as people write them, with characters in their passwords that RFC 3986 wants encoded.

/** JDBC's drivers also have parameters after a semicolon. */
export const PARAMETER = String.raw`[?;&][A-Za-z_][\w.-]*=`;
export const PASSWORD_PARAMETER = String.raw`[?;&][\w.-]{0,40}?(?:pass(?:word|wd)?|pwd|secret|token)=`;
const USER_PARAMETER = String.raw`[?;&]user(?:name)?=`;
const SERVER = String.raw`(?:\[[^\]]*\]|[^\s:/?#@,;&[]*)(?::(?:\d*|\$\w+|\$\{[^}]*\}))?`;
const SERVERS_AND_PATH = new RegExp(String.raw`^${SERVER}(?:,\s*${SERVER})*(?:/[^?]*)?$`);
export const CREDENTIAL_PARAMETER = new RegExp(`${PASSWORD_PARAMETER}|${USER_PARAMETER}`, 'i');
const FIRST_PASSWORD_PARAMETER = new RegExp(PASSWORD_PARAMETER, 'i');

export interface SplitUrl {
  /** The user and the password, without the `@`. */
  readonly login: string | undefined;
  /** The servers and the path. */
  readonly place: string;
  /** The parameters, with the character that begins them. */
  readonly query: string;
  /** The last `@` was taken for the end of the password, and could as well belong to a parameter. */
  readonly isAmbiguous: boolean;
}

/** Splits what follows `scheme://`. The login ends at the last `@` before the first parameter that follows a server. */
export function splitUrl(text: string): SplitUrl {
  const queryAt = queryStartOf(text);
  const [head, query] = [text.slice(0, queryAt), text.slice(queryAt)];
  if (head.includes(':') && query.includes('@') && !CREDENTIAL_PARAMETER.test(query)) {
    const lastAt = text.lastIndexOf('@');
    return { ...splitUrl(text.slice(lastAt + 1)), login: text.slice(0, lastAt), isAmbiguous: true };
  }
  const at = head.lastIndexOf('@');
  return { login: at < 0 ? undefined : head.slice(0, at), place: head.slice(at + 1), query, isAmbiguous: false };
}

function queryStartOf(text: string): number {
  const passwordAt = text.search(FIRST_PASSWORD_PARAMETER);
  for (const { index } of text.matchAll(new RegExp(PARAMETER, 'g'))) {
    const placeAt = text.lastIndexOf('@', index) + 1;
    const place = text.slice(placeAt, index);
    if (index !== passwordAt && !SERVERS_AND_PATH.test(place)) continue;
    // A parameter without a value may come first.
    return place.includes('?') ? placeAt + place.indexOf('?') : index;
  }
  return text.length;
}

/** Whether the parameter of this name has a password or a token. */
export const isPasswordParameter = (name: string): boolean => FIRST_PASSWORD_PARAMETER.test(`?${name}=`);

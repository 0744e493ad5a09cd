// The names and the places in a line that show a value to be a password.

const PASSWORD_NAME = /(?<!by|proxy_)pass(word|wd|phrase)?(?![a-z])|_pwd?$|secret(?![a-z])/i;
/** These also name harmless words, as in `ROUTING_KEY=orders`. */
const KEY_NAME = /(key|token|salt|pepper|credential)s?(?![a-z])|(auth|erlang_cookie)$/i;
/** Such a setting is about a secret, and does not hold it. */
const ABOUT = new RegExp(
  '[_.-](file|path|dir|ur[il]|host|port|user(name)?|name|type|method|header|'
    + 'prefix|length|size|ttl|timeout|expiry|lifetime|enabled|required|encryption|algorithm)$',
  'i',
);

export const URL_PASSWORD = /:\/\/[^\s:/@]*:([^\s/]+)@/dg;

const WORD = String.raw`(?:\\?"([^"\\\n]+)\\?"|'([^'\n]+)'|([^\s"'\\;&]+))`;
/** What stands before a password in a command, a connection string or a configuration. */
const LEADS = [
  /(?:PASS(?:WORD|WD)?|[Pp]assw(?:or)?d|_PWD|SECRET(?:_KEY)?|_TOKEN|API_KEY)=/,
  /"password": ?(?=")/,
  /(?:--(?:pass|password)|\brequirepass|\bmasterauth)[ =](?!-)/,
  /\b(?:redis|valkey)-cli\b[^\n;|&]{0,200}? -a /,
  /\b(?:mysql|mariadb)(?:-?admin|-?dump)? (?:-[^\n;|&]{0,200}? |ping [^\n;|&]{0,200}?)??(?<= )-p/,
  /\bcurl\b[^\n;|&]{0,200}? (?:-u|--user) ["']?[^\s:]*:/,
];
const PLACES = [URL_PASSWORD, ...LEADS.map(({ source }) => new RegExp(source + WORD, 'dg'))];

export function isPasswordName(name: string, value: string): boolean {
  if (ABOUT.test(name)) return false;
  return PASSWORD_NAME.test(name) || (KEY_NAME.test(name) && !/^[a-z]{0,7}$/i.test(value));
}

/** The values in a text that stand where only a password does. */
export function passwordsIn(text: string): { readonly value: string; readonly start: number }[] {
  return PLACES.flatMap((place) => [...text.matchAll(place)]).map((match) => {
    const group = match.findIndex((value, index) => index > 0 && value !== undefined);
    return { value: match[group]!, start: match.indices![group]![0] };
  });
}

/** Whether a password is likely to follow this text, as in JSON, YAML or SQL. */
export const leadsToPassword = (before: string): boolean =>
  /(pass(word|wd)?|pwd|secret|token|[_-]key)(\\*["']? ?[=:] ?\\*["']?| \\*["'])$|\bauth ["']?$/i.test(before);

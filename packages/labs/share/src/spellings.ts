// The ways in which programs write a value.

const HTML: Readonly<Record<string, string>> = { '&': '&amp;', '<': '&lt;', '>': '&gt;', '"': '&quot;', "'": '&#39;' };

/** A shorter value in lower case is too often an ordinary word. */
const LOWER_CASE_LENGTH_MIN = 8;

/** A value as it is and escaped. Each spelling also comes in JSON, as a timeline quotes output. */
export function spellingsOf(value: string): string[] {
  const json = inJson(value);
  const ascii = json.replace(/[^ -~]/g, unicodeEscape);
  const spellings = [
    value,
    ...inUrls(value),
    // The JSON of JavaScript, Python, PHP and Go.
    json,
    ascii,
    ascii.replaceAll('/', '\\/'),
    json.replace(/[<>&]/g, unicodeEscape),
    // The compose file of a scenario's hosts has every $ doubled.
    value.replaceAll('$', '$$$$'),
    value.replaceAll("'", "'\\''"),
    value.replace(/[&<>"']/g, (each) => HTML[each]!),
    // A password with an @ or a / in a URL is taken for the host, whose name is written in lower case.
    ...(value.length < LOWER_CASE_LENGTH_MIN ? [] : [value.toLowerCase()]),
  ];
  return [...new Set([...spellings, ...spellings.map(inJson)])];
}

/** The value in hexadecimal, and the digits of base64 that it alone decides at each alignment. */
export function encodingsOf(value: string): string[] {
  const bytes = Buffer.from(value);
  const shifted = [0, 1, 2].flatMap((shift) =>
    (['base64', 'base64url'] as const).map((alphabet) =>
      Buffer.concat([Buffer.alloc(shift), bytes])
        .toString(alphabet)
        .slice(Math.ceil((shift * 4) / 3), Math.floor(((shift + bytes.length) * 4) / 3)),
    ),
  );
  return [...new Set([bytes.toString('hex'), ...shifted])];
}

const inJson = (value: string): string => JSON.stringify(value).slice(1, -1);

const unicodeEscape = (unit: string): string => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`;

/** What these encode: RFC 3986, Python, forms, encodeURIComponent, encodeURI, Go, WHATWG's URL. */
const URL_ENCODED = [
  /[^\w.~-]+/g,
  /[^\w.~/-]+/g,
  /[^\w.*-]+/g,
  /[^\w.~!*'()-]+/g,
  /[^\w.~!*'();/?:@&=+$,#-]+/g,
  /[^\w.~$&+,;=-]+/g,
  /[^\w.~!*'()$%&+,-]+/g,
];

function inUrls(value: string): string[] {
  const encoded = (text: string): string => Buffer.from(text).toString('hex').replace(/../g, '%$&');
  return URL_ENCODED.flatMap((pattern) => [
    value.replace(pattern, encoded),
    value.replace(pattern, (text) => encoded(text).toUpperCase()),
  ]).flatMap((text) => [text, text.replaceAll('%20', '+')]);
}

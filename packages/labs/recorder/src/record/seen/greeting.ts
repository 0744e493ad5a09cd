// What a server says first, and whether that is what its port usually does. No recording gets a greeting's text.

export interface Greeting {
  /** `ready` and `error` are marks that protocols define. `parting` is any other greeting before the server closes. */
  readonly form: 'ready' | 'unmarked' | 'none' | 'parting' | 'error';
  /** Of an error: its protocol's code, such as `421`. */
  readonly code?: string | undefined;
  /** The first word of a text. It may be a secret. */
  readonly word?: string | undefined;
}

/** A reply of SMTP, FTP or NNTP, and the status of POP3 and IMAP. */
const READY = /^(2\d\d[ \r\n-]|\+OK\b|\* (OK|PREAUTH) )/;
/** The same protocols' errors, and those of RESP and NATS, and HTTP's status line. */
const ERROR_LINE = /^(?:HTTP\/1\.\d )?([45]\d\d)[ \r-]|^(-[A-Z]{3,12})[ \r]|^(\* BYE) /;
const MYSQL_ERROR = /^.\0\0\0\xff../s;
const POSTGRESQL_ERROR = /^E\0\0..S/s;
const FIRST_WORD = /^[^\w\s]?[a-z]{2,16}\b(?=[ -~]*(\r?\n|$))/i;
/** So many greetings of one form in a row make it the usual one. */
const USUAL_COUNT = 3;
/** A server that turns to an earlier form was not well before. */
const FORMS: readonly Greeting['form'][] = ['ready', 'unmarked', 'none', 'parting'];

export function greetingOf(bytes: Buffer, isClosed: boolean): Greeting {
  const text = bytes.toString('latin1');
  if (text === '') return { form: 'none' };
  if (MYSQL_ERROR.test(text)) return { form: 'error', code: `MySQL ${bytes.readUInt16LE(5)}` };
  if (POSTGRESQL_ERROR.test(text)) return { form: 'error', code: 'PostgreSQL' };
  const isReady = READY.test(text);
  const lines = text.split('\n', isReady ? undefined : 1);
  const [code] = lines.flatMap((line) => ERROR_LINE.exec(`${line}\r`)?.slice(1).find(Boolean) ?? []);
  if (code !== undefined) return { form: 'error', code };
  return isReady ? { form: 'ready' } : { form: isClosed ? 'parting' : 'unmarked', word: FIRST_WORD.exec(text)?.[0] };
}

export class UsualGreeting {
  private usual: Greeting = { form: 'none' };
  private count = 0;

  /** The port is known to greet, so a late greeting is worth waiting for. */
  get isExpected(): boolean {
    return this.count > 0 && (this.usual.form === 'ready' || this.usual.form === 'unmarked');
  }

  /** Learns from a greeting that is no error, and says whether the port is as well as it usually was. */
  admits(greeting: Greeting): boolean {
    const { usual } = this;
    const { form, word } = greeting;
    const isSettled = this.count >= USUAL_COUNT;
    if (form === usual.form || (word !== undefined && word === usual.word)) {
      if (isSettled) return usual.word === undefined || word === usual.word;
      if (word !== usual.word) this.usual = { form };
      this.count++;
      return true;
    }
    if (isSettled && FORMS.indexOf(form) > FORMS.indexOf(usual.form)) return false;
    // Silence may be the recovery of a server that turned clients away, or the hang of one that always parts.
    if (!isSettled || form !== 'none') [this.usual, this.count] = [greeting, 1];
    return true;
  }
}

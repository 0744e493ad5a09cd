// What the visitor types into a field of a form or of an API's request.

import { type Account, type Database, MADE_UP } from './credentials.js';

export interface Field {
  /** The words of its name and its id. */
  readonly words: string;
  /** An input's type, or a schema's format. */
  readonly type: string;
  readonly isRequired: boolean;
}

/** Undefined leaves a field as it is. `preset` is the value that it has already. */
export type Filler = (field: Field, preset: string) => string | undefined;

const BY_TYPE = new Map(
  Object.entries({
    'number': '1',
    'range': '1',
    'date': '2030-01-02',
    'time': '12:00',
    'datetime-local': '2030-01-02T12:00',
    'date-time': '2030-01-02T12:00:00Z',
    'month': '2030-01',
    'color': '#336699',
    'tel': '+15555550100',
    'ipv4': '192.0.2.1',
    'uuid': '00000000-0000-4000-8000-000000000000',
  }),
);

const CONTENT = /name|title|subject|text|content|body|message|description|comment|note|label|summary|slug|identifier/;
const DATABASE = /\b(db|database|mysql|pgsql|postgres)|\bdb\b/;
const OTHER_SERVER = /smtp|ldap|proxy|imap|oauth|captcha/;

export const isPasswordField = ({ words, type }: Field): boolean =>
  type === 'password' || /\b(pass(word|wd)?|pwd)\b/.test(words);
const isEmailField = ({ words, type }: Field): boolean => type === 'email' || /\b(e ?)?mail( address)?$/.test(words);
const isUrlField = ({ words, type }: Field): boolean =>
  /^ur[li]$/.test(type) || /\b(ur[li]|link|website|homepage)\b/.test(words);

/**
 * Puts a unique text into the empty fields that need a value or hold content; with `isThorough`
 * into all.
 */
export function contentFiller(text: string, isThorough = false): Filler {
  return (field, preset) => {
    const { words, type, isRequired } = field;
    const isContent = CONTENT.test(words) || type === 'textarea';
    if (preset !== '' || !(isRequired || isContent || isThorough)) return undefined;
    if (isPasswordField(field)) return MADE_UP.password;
    if (isEmailField(field)) return `${text}@example.com`;
    if (isUrlField(field)) return `http://example.com/${text}`;
    return BY_TYPE.get(type) ?? (/\bdate\b/.test(words) ? BY_TYPE.get('date') : text);
  };
}

/** An optional field may have rules of its own, such as letters only. */
export const requiredFiller =
  (text: string): Filler =>
  (field, preset) =>
    field.isRequired ? contentFiller(text)(field, preset) : undefined;

export function loginFiller({ user, email, password }: Account): Filler {
  return (field, preset) => {
    if (isPasswordField(field)) return password;
    if (isEmailField(field)) return email;
    const isUser = /user|log|name|account|ident/.test(field.words);
    return preset === '' && (isUser || field.isRequired) ? user : undefined;
  };
}

/** For installers, sign-ups and changes of a password. */
export function accountFiller(account: Account, database: Database | undefined, oldPassword = ''): Filler {
  return (field, preset) => {
    const { words, isRequired } = field;
    if (DATABASE.test(words)) return database && databaseValue(database, field, preset);
    if (OTHER_SERVER.test(words) && !isRequired) return undefined;
    if (isPasswordField(field))
      return oldPassword && !/new|confirm|repeat|retype|again/.test(words) ? oldPassword : account.password;
    if (preset !== '') return undefined;
    if (isEmailField(field)) return account.email;
    const isName = /user|login|admin|account|nick/.test(words);
    return contentFiller(account.user, isName)(field, preset);
  };
}

/** An installer proposes `localhost` and usual names, which the project's own settings replace. */
function databaseValue(database: Database, field: Field, preset: string): string | undefined {
  const { words } = field;
  if (isPasswordField(field) || words.includes('pass')) return database.password;
  if (/host|server/.test(words)) {
    return preset.replace(/^(localhost|127\.0\.0\.1|$)/, database.host);
  }
  if (/user|login/.test(words)) return database.user;
  return /name|database$/.test(words) ? database.name : undefined;
}

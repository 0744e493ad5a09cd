// Scenarios whose passwords stand in drawn places, with drawn characters and under drawn levels of quoting.

import type { RandomStream } from '@netreel/sim';
import { singleQuoted } from '@netreel/text';
import { pick } from './odd-values.js';

/** Each half of a password has this word. No password looks random, so only its place shows it to be one. */
export const MARKER = 'quokka';
const ODD_CHARACTERS = [...' \'"\\$`;&|#(<*!=:@/%+,ö', '', "'\\''", ' -'];

const doubleQuoted = (text: string): string => `"${text.replace(/["$`\\]/g, '\\$&')}"`;
const escaped = (text: string): string => text.replace(/\W/g, '\\$&');
const QUOTINGS: readonly ((text: string) => string)[] = [
  singleQuoted,
  doubleQuoted,
  escaped,
  (text) => `'${text.replaceAll("'", `'"'"'`)}'`,
  (text) => singleQuoted(text.slice(0, 2)) + doubleQuoted(text.slice(2)),
];

const inUrl = (text: string): string => encodeURIComponent(text).replaceAll("'", '%27');
const inQuery = (text: string): string => text.replace(/[^@/:,#]+/g, inUrl);
const inTemplate = (text: string): string => text.replaceAll('$', '$$$$');

const COMMANDS: readonly ((password: string, quote: (text: string) => string) => string)[] = [
  (password, quote) => `PGPASSWORD=${quote(password)} psql`,
  (password, quote) => `env ${quote(`DB_PASSWORD=${password}`)} printenv DB_PASSWORD`,
  (password, quote) => `API_KEY=${quote(password)} printenv API_KEY | base64`,
  (password, quote) => `echo --password ${quote(password)}`,
  (password, quote) => `echo --token=${quote(password)}`,
  (password, quote) => `echo --requirepass ${quote(password)}`,
  (password, quote) => `redis-cli -a ${quote(password)} ping`,
  (password, quote) => `mysql -u app -p${quote(password)}`,
  (password, quote) => `sqlcmd -U sa -P ${quote(password)}`,
  (password, quote) => `curl -u ${quote(`app:${password}`)} host1`,
  (password, quote) => `curl -H ${quote(`X-Api-Key: ${password}`)} host1`,
  (password, quote) => `curl -d ${quote(JSON.stringify({ password }))} host1`,
  (password, quote) => `psql ${quote(`postgres://app:${inUrl(password)}@host1/app`)}`,
  (password, quote) => `psql ${quote(`host=host1 password='${password.replace(/['\\]/g, '\\$&')}' user=app`)}`,
];

const OPERATIONS = { recover: '0s', settle: '0s', add: 'echo $value', read: 'echo' };
const GROUP = { ...OPERATIONS, group: { name: 'pair', members: ['box', 'spare'] }, to: ['host1:1', 'host1:2'] };
const WEB = { to: 'http://host1/' };

interface Drawn {
  readonly password: string;
  /** A shell line with the password. */
  readonly line: string;
}

const STEPS: readonly ((drawn: Drawn) => string)[] = [
  ({ line }) => line,
  ({ line }) => `docker exec box sh -c ${doubleQuoted(line)}`,
  ({ line }) => `docker run -d --health-cmd ${singleQuoted(line)} busybox sleep 9`,
  ({ password }) => `docker run --rm -e DB_PASSWORD=${singleQuoted(password)} busybox env`,
];

const WORKLOADS: readonly ((drawn: Drawn) => object)[] = [
  ({ line }) => ({ ...OPERATIONS, session: { run: line, echo: 'echo $mark' } }),
  ({ line }) => ({ ...OPERATIONS, read: { run: line } }),
  ({ line }) => ({ ...GROUP, add: 'echo $target $value', read: 'true $target', leader: `${line} $target` }),
  ({ line }) => ({ to: 'tcp://host1:80', run: line }),
  ({ password }) => ({ ...OPERATIONS, session: `postgres://app:${inUrl(password)}@host1/app` }),
  ({ password }) => ({ ...OPERATIONS, session: `jdbc:postgresql://host1:5432/app?password=${inQuery(password)}` }),
  ({ password }) => ({ ...OPERATIONS, read: { client: `redis://app:${inTemplate(password)}@host1:6379` } }),
  ({ password }) => ({ ...WEB, headers: { Authorization: `Bearer ${inTemplate(password)}` } }),
  ({ password }) => ({ ...WEB, login: { http: 'POST /', body: { password: inTemplate(password) } } }),
  ({ password }) => ({ ...WEB, login: { http: 'POST /', form: { password: inTemplate(password), user: 'app' } } }),
];

/** A scenario with another password in each place. */
export function scenarioWithPasswords(random: RandomStream): { text: string; drawn: readonly Drawn[] } {
  const drawn: Drawn[] = [];
  const quote = (text: string): string => pick(random, QUOTINGS)(text);
  const draw = (): Drawn => {
    const half = String.fromCharCode(97 + drawn.length).repeat(2) + MARKER;
    const password = `${half}${pick(random, ODD_CHARACTERS)}${pick(random, ODD_CHARACTERS)}${half}s`;
    let line = pick(random, COMMANDS)(password, quote);
    for (let depth = random.below(3); depth > 0; depth--) line = `sh -c ${quote(line)}`;
    drawn.push({ password, line });
    return { password, line };
  };
  const steps = [
    ...['box', 'spare'].map((name) => ({ host1: `docker run -dit --name ${name} redis:7 sh` })),
    ...WORKLOADS.map((keysOf, index) => ({
      workload: { name: `w${index}`, from: 'box', for: '1s', rate: '1/s', ...keysOf(draw()) },
    })),
    ...STEPS.map((lineOf) => ({ host1: lineOf(draw()) })),
    { host1: 'cat /start.sh', expect: { exit: 1 } },
  ];
  const files = { 'start.sh': `# The service's client\n${draw().line}\n` };
  return { text: JSON.stringify({ name: 'places', hosts: 1, files, steps }, null, 1), drawn };
}

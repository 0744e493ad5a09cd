// The projects of the mutation test. Each has a folder of its name, and a service `web` at port 8080 that gets
// `${RELEASE:-first}` as a variable.

export interface Project {
  readonly name: string;
  /** The test images that it needs, also for its cache. */
  readonly images: readonly string[];
  /** The folder whose files put a cache in front of its data. */
  readonly cache: string;
  /** Shell lines with curl. Each of `reads` succeeds if the user finds what its key names. */
  readonly user: { readonly writes: readonly string[]; readonly reads: Readonly<Record<string, string>> };
  readonly mutations: readonly Mutation[];
}

export type Mutation = Change & (Harmless | Harmful);

interface Change {
  readonly name: string;
  /** A shell line that runs just before the new version is deployed. */
  readonly step?: string;
  /** The new version's RELEASE, if it behaves differently. */
  readonly release?: string;
}

/** The drill's verdicts. */
interface Verdicts<Verdict> {
  readonly withoutCache: Verdict;
  readonly behindCache: Verdict;
}

interface Harmless extends Verdicts<'held'> {
  readonly missed: readonly [];
}

interface Harmful extends Verdicts<'failed' | 'unknown'> {
  /** The keys of the user's reads that fail afterwards. */
  readonly missed: readonly [string, ...string[]];
}

const SITE = 'http://host1:8080';
const CURL = 'curl -fsS -b /tmp/jar -c /tmp/jar';

const inService = (service: string, line: string): string => `docker compose exec -T ${service} ${line}`;

const NOTES_LOGIN = `${CURL} ${SITE}/login -d 'username=reader&password=sesame-4711'`;

const notes: Project = {
  name: 'notes',
  images: [],
  cache: 'redis',
  user: {
    writes: [
      `${CURL} ${SITE}/register -d 'username=reader&password=sesame-4711'`,
      NOTES_LOGIN,
      'echo Quinces > /tmp/list.txt',
      `${CURL} ${SITE}/notes -F title=Apples -F text=Pears -F file=@/tmp/list.txt`,
    ],
    reads: {
      login: NOTES_LOGIN,
      title: `${CURL} ${SITE}/notes/1 | grep Apples`,
      text: `${CURL} ${SITE}/notes/1 | grep Pears`,
      file: `${CURL} ${SITE}/files/1 | grep Quinces`,
    },
  },
  mutations: [
    { name: 'no change', missed: [], withoutCache: 'held', behindCache: 'held' },
    { name: 'a redesigned page', release: 'redesign', missed: [], withoutCache: 'held', behindCache: 'held' },
    { name: 'an added column', release: 'added-column', missed: [], withoutCache: 'held', behindCache: 'held' },
    { name: 'a renamed column', release: 'renamed-column', missed: [], withoutCache: 'held', behindCache: 'held' },
    {
      name: 'a dropped table',
      step: inService('db', 'rm /data/notes'),
      missed: ['title', 'text'],
      withoutCache: 'failed',
      behindCache: 'failed',
    },
    {
      name: 'a dropped table of users',
      step: inService('db', 'rm /data/users'),
      missed: ['login', 'title', 'text', 'file'],
      withoutCache: 'failed',
      behindCache: 'failed',
    },
    {
      name: 'a nulled column',
      step: inService('db', `sed -i 's/"text":"[^"]*"/"text":null/' /data/notes`),
      missed: ['text'],
      withoutCache: 'failed',
      behindCache: 'failed',
    },
    {
      name: 'deleted files',
      step: inService('web', `sh -c 'rm /data/files/*'`),
      missed: ['file'],
      withoutCache: 'failed',
      behindCache: 'failed',
    },
    {
      name: 'changed password hashes',
      step: inService('db', `sed -i 's/"hash":"/"hash":"0/' /data/users`),
      missed: ['login', 'title', 'text', 'file'],
      withoutCache: 'failed',
      behindCache: 'failed',
    },
    {
      name: 'a changed key of the files',
      step: inService('web', 'rm /data/key'),
      missed: ['file'],
      withoutCache: 'failed',
      behindCache: 'failed',
    },
  ],
};

const FOSSIL_LOGIN = `${CURL} -i ${SITE}/login -d 'u=ann&p=sesame-4711' | grep 'HTTP/1.. 302'`;
const CSRF = `$(${CURL} ${SITE}/tktnew | grep -o 'name="csrf" value="[^"]*' | cut -d '"' -f 4)`;
const TICKET = `${CURL} $(cat /tmp/ticket)`;
const REPOSITORY = '/data/project.fossil';
const sql = (statement: string): string =>
  inService('web', `sqlite3 -cmd '.timeout 5000' ${REPOSITORY} "${statement}"`);

const fossil: Project = {
  name: 'fossil',
  images: ['fossil', 'nginx'],
  cache: 'proxy',
  user: {
    writes: [
      FOSSIL_LOGIN,
      `${CURL} ${SITE}/tktnew -e ${SITE}/tktnew -d "csrf=${CSRF}&title=Apples&icomment=Pears&submit=Submit"`
        + ` -o /dev/null -w '%{redirect_url}' > /tmp/ticket`,
    ],
    reads: { login: FOSSIL_LOGIN, title: `${TICKET} | grep Apples`, text: `${TICKET} | grep Pears` },
  },
  mutations: [
    { name: 'a redesigned page', release: 'redesign', missed: [], withoutCache: 'held', behindCache: 'held' },
    {
      name: 'a dropped table',
      step: sql('drop table ticketchng'),
      missed: ['text'],
      withoutCache: 'failed',
      behindCache: 'failed',
    },
    {
      name: 'a nulled column',
      step: sql('update ticket set title = null'),
      missed: ['title'],
      withoutCache: 'failed',
      behindCache: 'failed',
    },
    {
      name: 'a deleted database file',
      step: inService('web', `rm ${REPOSITORY}`),
      missed: ['title', 'text'],
      withoutCache: 'failed',
      behindCache: 'failed',
    },
    // The project code salts the password hashes. Its first 16 digits name the cookie, so old sessions stay valid.
    {
      name: 'a changed key of the passwords',
      step: sql(`update config set value = substr(value, 1, 32) || '00000000' where name = 'project-code'`),
      missed: ['login'],
      withoutCache: 'failed',
      behindCache: 'failed',
    },
    {
      name: 'an added column',
      step: sql('alter table ticket add mood text'),
      missed: [],
      withoutCache: 'held',
      behindCache: 'held',
    },
  ],
};

const DOKUWIKI_LOGIN = `${CURL} -i ${SITE}/doku.php -d 'do=login&u=ann&p=sesame-4711' | grep 'HTTP/1.1 302'`;
const EDITOR = `${CURL} '${SITE}/doku.php?id=fruit&do=edit'`;
const TOKEN = `$(${EDITOR} | grep -o 'name="sectok" value="[0-9a-f]*' | head -n 1 | cut -d '"' -f 4)`;
const WIKI_DATA = '/var/lib/dokuwiki/data';

const dokuwiki: Project = {
  name: 'dokuwiki',
  images: ['dokuwiki', 'nginx'],
  cache: 'proxy',
  user: {
    writes: [
      DOKUWIKI_LOGIN,
      `${CURL} ${SITE}/doku.php -d "id=fruit&do=save&sectok=${TOKEN}&wikitext=Apples%0AText:Pears"`,
    ],
    reads: {
      login: DOKUWIKI_LOGIN,
      title: `${CURL} '${SITE}/doku.php?id=fruit' | grep Apples`,
      text: `${CURL} '${SITE}/doku.php?id=fruit' | grep Pears`,
    },
  },
  mutations: [
    { name: 'a redesigned page', release: 'redesign', missed: [], withoutCache: 'held', behindCache: 'held' },
    {
      name: 'deleted files',
      step: inService('web', `sh -c 'rm ${WIKI_DATA}/pages/*.txt'`),
      missed: ['title', 'text'],
      withoutCache: 'failed',
      behindCache: 'failed',
    },
    {
      name: 'a removed part of each page',
      step: inService('web', `sh -c 'sed -i /^Text:/d ${WIKI_DATA}/pages/*.txt'`),
      missed: ['text'],
      withoutCache: 'failed',
      behindCache: 'failed',
    },
    {
      name: 'changed password hashes',
      step: inService('web', `sed -i -E 's/^ann:[0-9a-f]{4}/ann:0000/' /var/lib/dokuwiki/acl/users.auth.php`),
      missed: ['login'],
      withoutCache: 'failed',
      behindCache: 'failed',
    },
  ],
};

export const PROJECTS: readonly Project[] = [notes, fossil, dokuwiki];

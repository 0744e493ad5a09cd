// A copy of a run without its secrets. A file that looks secret keeps its name and size and holds asterisks. Secret
// values are masked in all records and in the other shared files, by as many asterisks as they have bytes.

import { bytesOf, fromBase64, textOf } from '@netreel/docker-api';
import { hostEvents } from '@netreel/host/records';
import { type Listed, bundleHead, contentHash, keptBundle, keptBytes, listingOf } from '@netreel/protocol';
import { maskedScenario, scenarioValues } from '@netreel/scenario';
import { type AnyRecord, type HistoryRecord, type LabSpec, isRecord } from '@netreel/sim';
import { givenByRecord } from './given.js';
import { KnownSecrets } from './known-secrets.js';
import { VALUE_LENGTH_MIN, labSecrets, valuesIn } from './secret-values.js';
import { secretFiles } from './secrets.js';

const BASE64 = /^[A-Za-z0-9+/]{8,}={0,2}$/;
const DIGEST = /[\da-f]{64}/g;
/** These fields hold the keywords by which tables are read, even if somebody's password is such a word. */
const KEYWORD_FIELD = /^(?:type|kind|state|status|driver|scope|mode)$/i;
/** What a client sends in these inputs can be cut anywhere, so no search would find a secret in it. */
const SENT = /^(?:ApiInputGiven|ShellInputGiven|OutsideSent|InterfaceSent)$/;

export class Redaction {
  /** The bundles that take the place of those with secrets, by their new digests. */
  readonly bundles = new Map<string, Uint8Array>();
  private readonly secrets = new KnownSecrets();
  /** Of the files that look secret. */
  private readonly contents = new Set<string>();
  /** The new digest for that of a changed file or bundle. */
  private readonly digests = new Map<string, string>();

  /** The folders' bundles must be in memory. `scenario` is the text in the run's manifest. */
  constructor(
    private readonly lab: LabSpec,
    scenario: string,
  ) {
    this.secrets.include({ lab });
    for (const value of labSecrets(lab)) this.secrets.search.add(value);
    this.add([lab.outside, scenarioValues(scenario)]);
  }

  /** Takes in the secrets that this record has brought into its run. */
  learn(record: HistoryRecord): void {
    const given = givenByRecord(record);
    if (given !== undefined) this.add(given);
  }

  /** The secrets that it knows, in words; undefined for none. */
  describe(): string | undefined {
    const hasFiles = [...this.contents].some((content) => /[^*]/.test(content));
    return this.secrets.describe() ?? (hasFiles ? 'files that look secret' : undefined);
  }

  /** Fills {@link bundles}. To be called after the last {@link learn}, and before anything is masked. */
  maskFolders(): void {
    const folders = this.lab.sharedFolders ?? [];
    const secret = new Set(secretFiles(folders, [...this.secrets.secretPaths]).map(({ digest }) => digest));
    for (const digest of secret) {
      if (keptBytes(digest).length >= VALUE_LENGTH_MIN) this.contents.add(textOf(keptBytes(digest)));
    }
    for (const { digest } of folders) this.rebundle(digest, secret);
  }

  maskRecord(body: AnyRecord): AnyRecord {
    return this.mask(withoutSentInput(body));
  }

  maskScenario(text: string): string {
    return maskedScenario(text, (value) => this.maskText(value));
  }

  /** A copy with every secret replaced in its texts and bytes. */
  mask<T>(value: T): T {
    if (typeof value === 'string') return this.maskText(this.maskDecoded(value)) as T;
    if (value instanceof Uint8Array) return this.maskBytes(value) as T;
    if (Array.isArray(value)) return value.map((each: unknown) => this.mask(each)) as T;
    if (typeof value !== 'object' || value === null) return value;
    const isKeyword = (key: string, each: unknown): boolean =>
      KEYWORD_FIELD.test(key) && /^[a-z-]+$/i.test(String(each));
    return Object.fromEntries(
      Object.entries(value).map(([key, each]) => [key, isKeyword(key, each) ? each : this.mask(each)]),
    ) as T;
  }

  private add(given: unknown): void {
    for (const content of this.secrets.learn(given).contents) {
      if (content.length >= VALUE_LENGTH_MIN) this.contents.add(content);
      for (const each of valuesIn(content)) this.secrets.search.add(each);
    }
  }

  /** Uploaded archives and a swarm's secrets are recorded in base64. */
  private maskDecoded(text: string): string {
    if (!BASE64.test(text)) return text;
    const bytes = fromBase64(text);
    const masked = this.maskBytes(bytes);
    return masked === bytes ? text : masked.toBase64();
  }

  /** Returns `bytes` itself if they hold no secret. */
  private maskBytes(bytes: Uint8Array): Uint8Array {
    const text = textOf(bytes);
    const masked = this.maskText(text);
    return masked === text ? bytes : bytesOf(masked);
  }

  private maskText(given: string): string {
    let text = given;
    for (const content of this.contents) text = text.replaceAll(content, asterisksFor);
    text = this.secrets.search.replace(text, asterisksFor);
    return this.digests.size === 0 ? text : text.replace(DIGEST, (digest) => this.digests.get(digest) ?? digest);
  }

  private rebundle(digest: string, secret: ReadonlySet<string>): void {
    const contents = new Map<string, Uint8Array>();
    const relisted = (listed: Listed): Listed => {
      if (typeof listed === 'string' || 'bundle' in listed) return listed;
      if (listed.length === 2) return [listed[0], listed[1].map(([name, inner]) => [name, relisted(inner)])];
      const [mode, sizeBytes, content] = listed;
      const bytes = keptBytes(content);
      const masked = secret.has(content) ? Buffer.alloc(sizeBytes, '*') : this.maskBytes(bytes);
      if (masked !== bytes) this.digests.set(content, contentHash(masked));
      const newContent = masked === bytes ? content : this.digests.get(content)!;
      contents.set(newContent, masked);
      return [mode, sizeBytes, newContent];
    };
    const head = bundleHead(relisted(listingOf(keptBundle(digest)!)));
    if (head.digest === digest) return;
    this.digests.set(digest, head.digest);
    this.bundles.set(head.digest, Buffer.concat([head.bytes, ...contents.values()]));
  }
}

/** A record with asterisks for what a client has sent, in which no search would find a secret. */
export function withoutSentInput(body: AnyRecord): AnyRecord {
  const { text, payload } = body as { text?: string; payload?: Uint8Array };
  // A terminal echoes each key by itself.
  const isSent = SENT.test(body.type) || (isRecord(hostEvents, body, 'ApiStreamed') && /^\S$/u.test(body.text));
  if (!isSent) return body;
  const blank = text === undefined ? { payload: Buffer.alloc(payload!.length, '*') } : { text: asterisksFor(text) };
  return { ...body, ...blank };
}

const asterisksFor = (text: string): string => '*'.repeat(bytesOf(text).length);

// Tells kinds of failure apart.

/** Failures with equal signatures are of the same kind. */
export interface FailureSignature {
  readonly check: string;
  /** The failure's message without names, numbers and addresses. */
  readonly trouble: string;
}

export function isSame(one: FailureSignature, other: FailureSignature): boolean {
  return one.check === other.check && one.trouble === other.trouble;
}

/** The kind of a failure: its message up to the colon, without numbers and ids. */
export function kindOf(detail: string): string {
  return withoutNumbers(detail.split(':')[0]!);
}

/** The start of a text, without its numbers and ids. */
export function withoutNumbers(text: string): string {
  return text.replace(/\b[0-9a-z]*\d[0-9a-z.]*\b/g, '…').replace(/^(.{79}).{2,}/s, '$1…');
}

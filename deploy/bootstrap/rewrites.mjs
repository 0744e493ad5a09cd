// The bundler rewrites our sources and esbuild's output by patterns. After a change of either, a pattern that no longer
// matches would go unnoticed and leave a slow or broken bundle. So each rewrite must apply at least once in a build.

const unused = new Set();

/** One rewrite. `subject` names what it looks for, for the error message. */
export class Rewrite {
  constructor(subject) {
    this.subject = subject;
    unused.add(this);
  }

  markUsed() {
    unused.delete(this);
  }

  /** As `String.prototype.replace`. */
  replace(text, pattern, replacement) {
    const rewritten = text.replace(pattern, replacement);
    if (rewritten !== text) this.markUsed();
    return rewritten;
  }

  /** As `String.prototype.matchAll`, in an array. */
  matchAll(text, pattern) {
    const matches = [...text.matchAll(pattern)];
    if (matches.length > 0) this.markUsed();
    return matches;
  }
}

/** Throws if a rewrite has not applied anywhere. */
export function checkRewrites() {
  if (unused.size === 0) return;
  throw new Error(
    `the bundler found no ${[...unused].map(({ subject }) => subject).join(', no ')}; `
      + 'adapt or remove the rewrite in deploy/bootstrap',
  );
}

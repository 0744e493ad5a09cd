// Names of images: `busybox` is `busybox:latest`, and the public registry's name may stand before it.

/** `busybox` is `busybox:latest`. */
export function fullReference(reference: string): string {
  const bare = familiarName(reference);
  // A digest makes the tag before it irrelevant.
  if (bare.includes('@')) return bare.replace(/:[^:/@]*@/, '@');
  return bare.lastIndexOf(':') > bare.lastIndexOf('/') ? bare : `${bare}:latest`;
}

/** Without the name of Docker Hub. */
export function familiarName(reference: string): string {
  return reference.replace(/^(docker\.io|index\.docker\.io)\//, '').replace(/^library\//, '');
}

/** Name and tag of a full reference. */
export function splitReference(full: string): { readonly repository: string; readonly tag: string } {
  const colon = full.lastIndexOf(':');
  return { repository: full.slice(0, colon), tag: full.slice(colon + 1) };
}

/** The parts of `NAME[:TAG][@DIGEST]`. */
export function parseReference(reference: string):
  { readonly repository: string; readonly tag: string; readonly digest: string | undefined } {
  const at = reference.indexOf('@');
  return { ...splitReference(fullReference(at < 0 ? reference : reference.slice(0, at))),
    digest: at < 0 ? undefined : reference.slice(at + 1) };
}

const COMPONENT = '[a-z0-9]+(?:(?:\\.|_|__|-+)[a-z0-9]+)*';
const REPOSITORY = new RegExp(`^(?:[a-zA-Z0-9.-]+(?::\\d+)?/)?${COMPONENT}(?:/${COMPONENT})*$`);
const DIGEST = /^sha256:[0-9a-f]{64}$/;
const TAG = /^\w[\w.-]{0,127}$/;

/** What Docker says of a name that is none; undefined when it is one. */
export function referenceFlaw(reference: string): string | undefined {
  const { repository, tag, digest } = parseReference(reference);
  if (REPOSITORY.test(repository) && TAG.test(tag) && (digest === undefined || DIGEST.test(digest))) return undefined;
  return repository.toLowerCase() !== repository
    ? `invalid reference format: repository name must be lowercase` : 'invalid reference format';
}

// The requests that a fault or a measure selects, such as `GET /prices/*`.

import { Glob, Steps } from '@netreel/patterns';

/** A method with its path, a command of Redis with its key, or the first word of a statement with the rest. */
export interface RequestName {
  readonly method: string;
  readonly path: string;
}

const STEPS_MAX = 1_000_000;

/** `pattern` has a method, a path, or both. `*` stands for any text. */
export function requestMatcher(pattern: string): (request: RequestName) => boolean {
  const [, method = '*', path = '*'] = /^\s*([^\s/]+)?\s*(\S.*?)?\s*$/s.exec(pattern)!;
  const [methods, paths] = [new Glob(method, true), new Glob(path)];
  return (request) => {
    const effort = new Steps(STEPS_MAX);
    return methods.matches(request.method, effort) && paths.matches(request.path, effort);
  };
}

const ROUTE_LENGTH_MAX = 100;

/** A segment with a digit is taken for an id, and becomes `*`. */
export const withoutIds = (path: string): string => path.replace(/(?<=\/)(?!v\d+(\/|$))[^/]*\d[^/]*/g, '*');

/** The name under which like requests are counted. */
export function routeOf({ method, path }: RequestName): string {
  const general = path.startsWith('/') ? withoutIds(path) : path;
  // A cut between words or segments leaves no part of a secret that a mask would miss.
  const short =
    general.length > ROUTE_LENGTH_MAX ? general.slice(0, ROUTE_LENGTH_MAX).replace(/[^/ ]*$/, '…') : general;
  return `${method} ${short}`.trim();
}

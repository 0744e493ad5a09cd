// A route: a method, a path with one place to fill in, and what answers it.

import type { ApiRequest } from './http.js';

/**
 * One line of a table of routes. `{id}` takes one segment, `{name}` may take several, and so does the `{id}` of a
 * network or a container: `web/db` is the one that `web` links to as `db`.
 */
export interface Route<Answer> {
  readonly method: ApiRequest['method'];
  readonly path: string;
  /**
   * The answer comes in pieces: JSON documents, a container's output, or both directions over the hijacked connection.
   * A route without it cannot use its `ApiCall`.
   */
  readonly stream?: 'json' | 'output' | 'hijack';
  /** The request's body is a tar archive. */
  readonly upload?: true;
  readonly answer: Answer;
}

/** Matches what stands for a path with a place to fill in, which is its first group. */
export function patternOf(path: string): RegExp {
  return new RegExp(`^${path.replace(/\/(containers|networks)\/\{id\}/, '/$1/(.+)').replace('{id}', '([^/]+)')
    .replace('{name}', '(.+)')}$`);
}

/** Finds the route of a request. */
export class RouteTable<Answer> {
  private readonly routes: readonly { readonly route: Route<Answer>; readonly pattern: RegExp }[];

  constructor(routes: readonly Route<Answer>[]) {
    this.routes = routes.map((route) => ({ route, pattern: patternOf(route.path) }));
  }

  /** The first route that fits, and what filled its place. */
  find(request: { readonly method: string; readonly path: string }):
    { readonly answer: Answer; readonly reference: string; readonly streams: boolean } | undefined {
    for (const { route: { method, answer, stream }, pattern } of this.routes) {
      if (method !== request.method) continue;
      const match = pattern.exec(request.path);
      if (match !== null) return { answer, reference: match[1] ?? '', streams: stream !== undefined };
    }
    return undefined;
  }
}

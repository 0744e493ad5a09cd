// The HTTP requests of a workload. A scenario's reader writes these plans, and `load` gets them as JSON.

/** Recognises an answer by its HTTP or exit status, by a text that occurs in it, or by a regular expression. */
export type AnswerPattern =
  | { readonly status: number }
  | { readonly text: string }
  | { readonly expression: string; readonly flags: string };

/** A path into JSON, or a regular expression. */
export type ValuePlace = { readonly path: readonly string[] } | { readonly expression: string; readonly flags: string };

export interface ValueSource {
  /** A `field` is an input or a meta element of a page. */
  readonly part: 'body' | 'header' | 'cookie' | 'field';
  /** Empty for the body. */
  readonly name: string;
  /** Of a field: the path to which its form is sent. It may hold placeholders. */
  readonly form?: string;
  /** Of a field: which of several that fit, from 1. */
  readonly number?: number;
  /** Absent for all of that part. */
  readonly place?: ValuePlace;
}

/** A file, or a field of a multipart form. It has one of `text` and `base64`, and both may hold placeholders. */
export interface Upload {
  readonly name?: string | undefined;
  readonly type?: string | undefined;
  readonly text?: string | undefined;
  readonly base64?: string | undefined;
}

/** Its texts may hold placeholders. */
export interface RequestTemplate {
  readonly method: string;
  readonly url: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly body?: string;
  /** Each of these becomes the body when the placeholders are filled. */
  readonly multipart?: readonly (Upload & { readonly field: string })[];
  readonly upload?: Upload;
  /** If absent, only those are followed which say that nothing was done yet. */
  readonly redirects?: boolean;
}

export interface RequestPlan extends RequestTemplate {
  /** Without a status here, a success has one below 400. */
  readonly ok: readonly AnswerPattern[];
  readonly save: Readonly<Record<string, ValueSource>>;
}

export interface SessionPlan {
  /** Once, before all sessions. */
  readonly setup: readonly RequestPlan[];
  /** At the start of each session. */
  readonly login: readonly RequestPlan[];
  readonly hasCookies: boolean;
  /** Names of the lab's private variables. */
  readonly secrets: readonly string[];
}

/** What a steady workload sends each time. */
export interface VisitPlan extends SessionPlan {
  readonly name: string;
  /** A visit's number takes the place of its final zeros, and gives `$id`. */
  readonly idFormat?: string;
  /** Sent in the first session, before all visits. */
  readonly once?: readonly RequestPlan[];
  readonly requests: readonly RequestPlan[];
  readonly readBack?: { readonly forNs: number; readonly requests: readonly RequestPlan[]; readonly fields?: true };
  /** How long a new client tries to log in after the last request. */
  readonly newLoginNs?: number;
}

/** `$name`, `${name}`, or `$$` for a dollar sign. */
export const PLACEHOLDER = /\$(?:\{([A-Za-z_]\w*)\}|([A-Za-z_]\w*)|\$)/g;

/** Undefined for a text that is no plan. */
export function readVisitPlan(json: string): VisitPlan | undefined {
  try {
    const plan = JSON.parse(json) as VisitPlan;
    return [plan.setup, plan.login, plan.secrets, plan.requests].every(Array.isArray) ? plan : undefined;
  } catch {
    return undefined;
  }
}

// pnpm reference generates this file from the shapes of scenarios.

import type { Duration } from '../duration.js';
import type { OperationFunction } from '../workload.js';
import type { Names } from './fault.js';

/** A file in a form. */
export interface FormFile {
  /** A file beside the scenario, of up to 2 MB. */
  readonly file?: string;
  /** The content, with placeholders, in place of file. */
  readonly text?: string;
  /** The content in base64, in place of file; a ${name} between two whole pieces is filled in. */
  readonly base64?: string;
  /** The media type (default: by the name's ending). */
  readonly type?: string;
  /** The name that the server sees (default: that of file). */
  readonly name?: string;
}

/** A file as the body of a request. */
export interface Upload {
  /** A file beside the scenario, of up to 2 MB. */
  readonly file?: string;
  /** The content, with placeholders, in place of file. */
  readonly text?: string;
  /** The content in base64, in place of file; a ${name} between two whole pieces is filled in. */
  readonly base64?: string;
  /** The media type (default: by the name's ending). */
  readonly type?: string;
}

/** An HTTP request. */
export interface RequestOptions {
  /** METHOD and URL, or a path below the URL in to. */
  readonly http: string;
  /** The body of the request: a text, or a mapping that is sent as JSON. */
  readonly body?: string | object | readonly unknown[];
  /** The fields of a form, in place of body. */
  readonly form?: { readonly [name: string]: Names };
  /** The fields and files of a multipart form, in place of body. */
  readonly multipart?:
    | { readonly [name: string]: string | FormFile | readonly (string | FormFile)[] }
    | readonly (readonly [string, string | FormFile])[];
  /** A file that is sent as the body. */
  readonly upload?: string | Upload;
  /** Headers of the request. */
  readonly headers?: { readonly [name: string]: string };
  /** Whether redirects are followed. */
  readonly redirects?: boolean;
  /** Statuses and texts of a success (default: a status below 400). */
  readonly ok?: AnswerPatterns;
  /**
   * Values for later requests: .json.path, /an (expression)/, field NAME [in /PATH] [number N], header NAME or
   * cookie NAME.
   */
  readonly save?: { readonly [name: string]: string };
}

/** An operation in its long form, with one of `http`, `run`, `call` and `client`. */
export interface OperationOptions {
  /** METHOD and URL of a request. */
  readonly http?: string;
  /** The body of the request: a text, or a mapping that is sent as JSON. */
  readonly body?: string | object | readonly unknown[];
  /** The fields of a form, in place of body. */
  readonly form?: { readonly [name: string]: Names };
  /** The fields and files of a multipart form, in place of body. */
  readonly multipart?:
    | { readonly [name: string]: string | FormFile | readonly (string | FormFile)[] }
    | readonly (readonly [string, string | FormFile])[];
  /** A file that is sent as the body. */
  readonly upload?: string | Upload;
  /** Headers of the request. */
  readonly headers?: { readonly [name: string]: string };
  /** Whether redirects are followed. */
  readonly redirects?: boolean;
  /** Requests that come first each time, such as one for a form's token. */
  readonly before?: WorkloadRequest | readonly WorkloadRequest[];
  /** A shell line, which runs where the workload does; with session, a line to that. */
  readonly run?: string;
  /** A function of the test, or FILE.js#EXPORT in the container. */
  readonly call?: string | OperationFunction;
  /** An amqp://, nats://, redis:// or zookeeper:// URL for a built-in client. */
  readonly client?: string;
  /** Where the result is in the response: .a.json[0].path or /an (expression)/. */
  readonly value?: string;
  /** What a success looks like (default: HTTP 2xx, exit 0, or a return). */
  readonly ok?: AnswerPatterns;
  /** Responses which mean that the operation certainly had no effect. */
  readonly failed?: AnswerPatterns;
  /** Responses which mean that its condition did not hold. */
  readonly declined?: AnswerPatterns;
  /** Responses which mean that the key has no value (default for read: 404), or that the queue is empty. */
  readonly absent?: AnswerPatterns;
  /** How often it is drawn, relative to the others. */
  readonly weight?: number;
}

/** A line to a session, in its long form. */
export interface StatementOptions {
  /** Where the result is in the response: .a.json[0].path or /an (expression)/. */
  readonly value?: string;
  /** What a success looks like (default: HTTP 2xx, exit 0, or a return). */
  readonly ok?: AnswerPatterns;
  /** Responses which mean that the operation certainly had no effect. */
  readonly failed?: AnswerPatterns;
  /** Responses which mean that its condition did not hold. */
  readonly declined?: AnswerPatterns;
  /** Responses which mean that the key has no value (default for read: 404), or that the queue is empty. */
  readonly absent?: AnswerPatterns;
  /** The line. */
  readonly run: string;
}

/** Either `client`, or the statements for the workload's `session`. */
export interface TransactionOptions {
  /** A postgres:// or mysql:// URL, in place of a session and statements. */
  readonly client?: string;
  /** With client: the isolation level to ask for (default: the server's). */
  readonly isolation?: 'read uncommitted' | 'read committed' | 'repeatable read' | 'serializable';
  /** Is sent once, before all others, and may create a table. */
  readonly setup?: string | StatementOptions;
  /** Begins a transaction. */
  readonly begin?: string | StatementOptions;
  /** Appends $value to the list $key. */
  readonly append?: string | StatementOptions;
  /** Returns the values of the list $key, in their order. */
  readonly read?: string | StatementOptions;
  /** Commits the transaction. */
  readonly commit?: string | StatementOptions;
  /** Ends a transaction after an error (default: the session is replaced). */
  readonly rollback?: string | StatementOptions;
  /** All statements are sent at once, and the commit answers with a JSON list. */
  readonly pipelined?: boolean;
}

/** A change of a feed, in its long form. */
export interface ChangeOptions {
  /** METHOD and URL of a request. */
  readonly http?: string;
  /** A shell line, which runs where the workload does; with session, a line to that. */
  readonly run?: string;
  /** A function of the test, or FILE.js#EXPORT in the container. */
  readonly call?: string | OperationFunction;
  /** The body of the request: a text, or a mapping that is sent as JSON. */
  readonly body?: string | object | readonly unknown[];
  /** The fields of a form, in place of body. */
  readonly form?: { readonly [name: string]: Names };
  /** Headers of the request. */
  readonly headers?: { readonly [name: string]: string };
  /** Requests that come first each time, such as one for a form's token. */
  readonly before?: WorkloadRequest | readonly WorkloadRequest[];
  /** What a success looks like (default: HTTP 2xx, exit 0, or a return). */
  readonly ok?: AnswerPatterns;
  /** Responses which mean that the operation certainly had no effect. */
  readonly failed?: AnswerPatterns;
  /** Where the answer has the event's position. */
  readonly position?: string;
}

/** Either `client`, or `publish` and `subscribe`. */
export interface SubscriptionOptions {
  /** An etcd://, redis:// or nats:// URL, in place of the operations. */
  readonly client?: string;
  /** Appends $value to the feed, under the new key $key. */
  readonly publish?: OperationFunction | string | ChangeOptions;
  /** Deletes $key, which is an event too. */
  readonly delete?: OperationFunction | string | ChangeOptions;
  /** Removes the events before $position, and keeps that one. */
  readonly trim?:
    | OperationFunction
    | string
    | {
        /** METHOD and URL of a request. */
        readonly http?: string;
        /** A shell line, which runs where the workload does; with session, a line to that. */
        readonly run?: string;
        /** A function of the test, or FILE.js#EXPORT in the container. */
        readonly call?: string | OperationFunction;
        /** The body of the request: a text, or a mapping that is sent as JSON. */
        readonly body?: string | object | readonly unknown[];
        /** The fields of a form, in place of body. */
        readonly form?: { readonly [name: string]: Names };
        /** Headers of the request. */
        readonly headers?: { readonly [name: string]: string };
        /** Requests that come first each time, such as one for a form's token. */
        readonly before?: WorkloadRequest | readonly WorkloadRequest[];
        /** What a success looks like (default: HTTP 2xx, exit 0, or a return). */
        readonly ok?: AnswerPatterns;
        /** Responses which mean that the operation certainly had no effect. */
        readonly failed?: AnswerPatterns;
      };
  /** Returns or streams the events after $after, that is from $next on. */
  readonly subscribe?:
    | OperationFunction
    | string
    | {
        /** METHOD and URL of a request. */
        readonly http?: string;
        /** A shell line, which runs where the workload does; with session, a line to that. */
        readonly run?: string;
        /** A function of the test, or FILE.js#EXPORT in the container. */
        readonly call?: string | OperationFunction;
        /** The body of the request: a text, or a mapping that is sent as JSON. */
        readonly body?: string | object | readonly unknown[];
        /** The fields of a form, in place of body. */
        readonly form?: { readonly [name: string]: Names };
        /** Headers of the request. */
        readonly headers?: { readonly [name: string]: string };
        /** Requests that come first each time, such as one for a form's token. */
        readonly before?: WorkloadRequest | readonly WorkloadRequest[];
        /** Responses which mean that the operation certainly had no effect. */
        readonly failed?: AnswerPatterns;
        /** Where a message has its events (default: it is one event, or a list of them). */
        readonly events?: string;
        /** Where an event has its position (default: the id of a server-sent event). */
        readonly position?: string;
        /** Where an event has its value (default: all of it). */
        readonly value?: string;
        /** Where an event without a value has the key that was deleted. */
        readonly key?: string;
        /** Answers and messages which say that a trim has passed the reader. */
        readonly expired?: AnswerPatterns;
        /** Where such a message has the oldest position that is kept. */
        readonly oldest?: string;
        /** Messages that are left out. */
        readonly ignore?: AnswerPatterns;
        /** The types of server-sent events that have the values, such as message. */
        readonly types?: Names;
        /** $after while no position is known (default: 0). */
        readonly start?: string;
      };
  /**
   * Who keeps a reader's position: the reader (default), the server under $client, or none if the feed has no
   * past.
   */
  readonly cursor?: 'reader' | 'server' | 'none';
  /** How the readers behave (default: all that the cursor allows; ahead only for etcd). */
  readonly readers?:
    | readonly ('stay' | 'resume' | 'oldest' | 'slow' | 'ahead')[]
    | 'stay'
    | 'resume'
    | 'oldest'
    | 'slow'
    | 'ahead';
  /** The share of the changes that are deletes (default: 30%). */
  readonly deletes?: string;
  /** The mean time between two trims, or never (default: 1s). */
  readonly trimEvery?: Duration | 'never';
  /** With client: the bytes of padding in each event (default: 256). */
  readonly size?: number;
  /** Positions have no order of their own, even if they look like numbers. */
  readonly opaque?: boolean;
}

/** HTTP statuses, `'exit 3'`, texts that occur in an answer, or `'/expressions/'`. */
export type AnswerPatterns = string | number | boolean | readonly (string | number | boolean)[];

/** A line such as `POST https://web/login`, or its long form. */
export type WorkloadRequest = string | RequestOptions;

/** A function of the test, or what a scenario takes. */
export type WorkloadOperation = OperationFunction | string | OperationOptions;

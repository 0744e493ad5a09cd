// pnpm reference generates this file from the shapes of scenarios.

import type { Duration } from '../duration.js';
import type { Names } from './fault.js';

/** A Compose project with its settings. */
export interface ComposeOptions {
  /** A file with its override file, a folder, or a list of files as with -f (default: .). */
  readonly files?: Names;
  /** Name of the project (default: its name:, else its folder's). */
  readonly project?: string;
  /** Profiles to enable. */
  readonly profiles?: Names;
  /** Services that run tests. They are not started, but what they depend on is. */
  readonly tests?: Names;
  /** Files with variables, instead of .env. */
  readonly envFile?: Names;
  /** Variables for interpolation, before all others. */
  readonly environment?: { readonly [name: string]: string };
  /** The host of a service, or hosts for its replicas (default: spread evenly). */
  readonly placement?: { readonly [name: string]: Names };
  /** By service: more ports to publish in the lab, such as "18001:3000". */
  readonly publish?: { readonly [name: string]: Names };
  /** Paths from the project's folder that hold its data and begin empty, such as ./db; !PATH keeps a file. */
  readonly data?: Names;
  /** By service and path in it: the UID:GID of a bind mount, or a path in one, that is not the share-owner's. */
  readonly owners?: { readonly [name: string]: { readonly [name: string]: string } };
  /** How long services may take to be running and healthy, or false (default: 5m). */
  readonly wait?: false | Duration;
}

/** A service outside the lab, such as a payment API. It needs `answers`, `har` or `container`. */
export interface OutsideOptions {
  /** Responses by method and path, such as POST /v1/charges or GET /v1/*; the first that matches. */
  readonly answers?: {
    readonly [name: string]: {
      /** Status of the response (default: 200). */
      readonly status?: number;
      /** Its headers. */
      readonly headers?: { readonly [name: string]: string };
      /** Its body: a text, or a mapping or list that is sent as JSON. */
      readonly body?: string | object | readonly unknown[];
    };
  };
  /** A HAR file with responses of this name. */
  readonly har?: string;
  /** A container that plays the service, on the host internet. */
  readonly container?: {
    /** Its image. */
    readonly image: string;
    /** Its arguments, as a list. */
    readonly command?: readonly string[];
    /** Its variables. */
    readonly environment?: { readonly [name: string]: string };
    /** Shared folders to mount, such as /stubs:/home/wiremock. */
    readonly volumes?: readonly string[];
    /** Its port for plain HTTP, which gets the requests that no other response matches. */
    readonly port?: number;
    /** Ports of the service that lead to its own unchanged, such as { 587: 1025 }. */
    readonly tcp?: { readonly [name: string]: number };
  };
  /** Ports for HTTP (default: 80). */
  readonly http?: number | readonly number[];
  /** Ports for HTTPS (default: 443). */
  readonly https?: number | readonly number[];
  /** Time that it takes for a response (default: 20ms). */
  readonly latency?: Duration;
  /** Requests that may arrive twice, such as POST /oauth/token. */
  readonly idempotent?: Names;
  /** The header or field by which it recognises a repeated write (default: the usual names). */
  readonly idempotencyKey?: string;
  /** Marks responses that are yet to be written; a call is then a caveat. */
  readonly placeholder?: boolean;
}

/** A swarm of all hosts. */
export interface SwarmOptions {
  /** How many of the first hosts are managers, or their names (default: 1). The others are workers. */
  readonly managers?: number | Names;
  /** By host: the labels of its node, such as { host3: { disk: ssd } }. */
  readonly labels?: { readonly [name: string]: { readonly [name: string]: string } };
}

/**
 * A stack with its settings. Like `docker stack deploy`, it reads no `.env` and no override file by itself.
 */
export interface StackOptions {
  /** Variables for interpolation, before all others. */
  readonly environment?: { readonly [name: string]: string };
  /** By service: more ports to publish in the lab, such as "18001:3000". */
  readonly publish?: { readonly [name: string]: Names };
  /** Paths from the project's folder that hold its data and begin empty, such as ./db; !PATH keeps a file. */
  readonly data?: Names;
  /** By service and path in it: the UID:GID of a bind mount, or a path in one, that is not the share-owner's. */
  readonly owners?: { readonly [name: string]: { readonly [name: string]: string } };
  /** How long services may take to be running and healthy, or false (default: 5m). */
  readonly wait?: false | Duration;
  /** A stack file, its folder, or a list of files as with -c (default: .). */
  readonly files?: Names;
  /** Name of the stack (default: its folder's). */
  readonly project?: string;
  /** Files with variables for interpolation. Like Docker, a stack ignores .env. */
  readonly envFile?: Names;
  /** The contents of external secrets, by name (default: a placeholder). */
  readonly secrets?: { readonly [name: string]: string };
  /** The contents of external configs, by name (default: a placeholder). */
  readonly configs?: { readonly [name: string]: string };
}

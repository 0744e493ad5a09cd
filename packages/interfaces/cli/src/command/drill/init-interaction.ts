// The terminal's side of `netreel init --interactive`: the invitation, the browser's window, and the key that ends it.

import { once } from 'node:events';
import { get } from 'node:http';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import { EXIT, UserError } from '@netreel/errors';
import { type Interaction, type Invitation, START_URL, findBrowser, hasDisplay, openWindow } from '@netreel/init';
import { isLoopback } from '@netreel/docker-socket';
import { type ListenAddress, readListenAddress } from '@netreel/lab';
import type { CommandContext } from '../context.js';

interface InteractiveOptions {
  readonly interactive?: boolean;
  readonly listen?: string;
}

const POLL_MS = 500;
const TYPE_AHEAD_MS = 100;

/** Undefined without `--interactive`. */
export function clientAddressOf({ interactive, listen }: InteractiveOptions): ListenAddress | undefined {
  if (interactive) return readListenAddress('--listen', listen ?? '0');
  if (listen === undefined) return undefined;
  throw new UserError(EXIT.wrong, '--listen belongs to --interactive');
}

export function interactionOf(
  context: CommandContext,
  options: InteractiveOptions,
  signal?: AbortSignal,
): Interaction | undefined {
  const address = clientAddressOf(options);
  if (address === undefined) return undefined;
  const browser = hasDisplay() ? findBrowser() : undefined;
  return {
    address,
    async invite(invitation) {
      const input = createInterface({ input: process.stdin, terminal: false, signal });
      const closed = once(input, 'close');
      // An Enter that was pressed while the project started is no answer to an offer.
      if (invitation.isOffer) await sleep(TYPE_AHEAD_MS);
      const close =
        browser === undefined ? undefined : showWindow(context, browser, { ...address, port: invitation.port });
      context.err(`${invitationLines(invitation, address, close !== undefined).join('\n')}\n`);
      await Promise.race([once(input, 'line'), closed]);
      input.close();
      await close?.();
    },
  };
}

/** Undefined where nobody can answer. A CI job may have a terminal, and `--in-docker` has published no port. */
export function offerOf(context: CommandContext, signal?: AbortSignal): Interaction | undefined {
  const { stdin, stderr, env } = process;
  const hasUser = stderr.isTTY && stdin.isTTY && !env['CI'] && env['NETREEL_OUTER_OWNER'] === undefined;
  return hasUser ? interactionOf(context, { interactive: true }, signal) : undefined;
}

/** With `--in-docker`, the browser runs on this machine, and opens when the lab in the container answers. */
export function browseWhenReady(context: CommandContext, address: ListenAddress): () => Promise<void> {
  const browser = hasDisplay() ? findBrowser() : undefined;
  for (const line of exposureLines(address)) context.notice(line);
  let isOver = false;
  const opened = (async () => {
    while (browser !== undefined && !isOver) {
      if (await answers(address)) return showWindow(context, browser, address);
      await sleep(POLL_MS);
    }
    return undefined;
  })();
  return async () => {
    isOver = true;
    await (
      await opened
    )?.();
  };
}

const answers = (address: ListenAddress): Promise<boolean> =>
  new Promise((resolve) => {
    get({ host: localHostOf(address), port: address.port, path: START_URL, agent: false }, (response) => {
      response.resume();
      resolve(true);
    }).on('error', () => resolve(false));
  });

const localHostOf = ({ host }: ListenAddress): string => (host === '0.0.0.0' || host === '::' ? '127.0.0.1' : host);

const inUrl = (host: string): string => (host.includes(':') ? `[${host}]` : host);

const showWindow = ({ notice }: CommandContext, browser: string, address: ListenAddress): (() => Promise<void>) =>
  openWindow(browser, inUrl(localHostOf(address)), address.port, () =>
    notice(`${browser} has failed; use another client`),
  );

function invitationLines(invitation: Invitation, address: ListenAddress, hasWindow: boolean): string[] {
  const { word, port, sites, isOffer, account } = invitation;
  const names = [...new Set([account?.user, account?.email])].join(' or ');
  const own = `http://${inUrl(localHostOf(address))}:${port}`;
  const [main, ...others] = sites;
  const pathOf = (url: string): string => new URL(url).pathname;
  return [
    '',
    ...(isOffer
      ? ['init has found no write that it can read back. Show it one, or press Enter to go on without.']
      : []),
    `The project runs in a lab${hasWindow ? `. A browser that reaches only the lab opens ${main!.url}` : '.'}`,
    account
      ? `  1. Sign in as ${names}, with the password ${account.password}`
      : '  1. Set it up if it asks, and sign in. If you sign up, then sign out and in again.',
    `  2. Save something that contains the word ${word}`,
    '  3. Press Enter here.',
    '',
    `${hasWindow ? 'Other clients reach' : 'Open'} ${main!.service} at ${own}${pathOf(main!.url)}`,
    ...others.map(({ service, label, url }) => `  and ${service} at http://${label}.localhost:${port}${pathOf(url)}`),
    ...(hasDisplay() || !isLoopback(address.host)
      ? []
      : [`From another machine, first run: ssh -L ${port}:127.0.0.1:${port} THIS-MACHINE`]),
    ...exposureLines({ ...address, port }),
    `A page may send such a client to ${new URL(main!.url).origin}, where your own copy may be running.`,
    `To rule that out, make ${own} the client's proxy for all addresses, localhost included.`,
    '',
  ];
}

const exposureLines = ({ host, port }: ListenAddress): string[] =>
  isLoopback(host) ? [] : [`Whoever reaches port ${port} of this machine can use the lab's copy meanwhile.`];

// The user's login for a registry, from where `docker login` keeps it.

import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { type Fields, isFields, parsed } from '../read/document.js';
import { invalidImage } from '../read/limits.js';
import { DOCKER_HUB } from '../reference.js';

/** A user and a password, or a refresh token of OAuth 2. */
export type Credentials = { readonly user: string; readonly password: string } | { readonly token: string };

/** Docker Hub's key in the client's configuration. */
const HUB_KEY = 'https://index.docker.io/v1/';
/** A helper may ask the user to unlock a key chain. */
const HELPER_MS = 120_000;

/** Undefined if the user is not logged in. */
export function credentialsFor(registry: string): Credentials | undefined {
  const file = join(process.env['DOCKER_CONFIG'] || join(homedir(), '.docker'), 'config.json');
  const config = existsSync(file) ? fieldsOf(parsed(readFileSync(file), file)) : {};
  const key = registry === DOCKER_HUB ? HUB_KEY : registry;
  const program = fieldsOf(config['credHelpers'])[key] ?? config['credsStore'];
  if (typeof program === 'string' && program !== '') return askProgram(`docker-credential-${program}`, key);
  const { auth, identitytoken: token } = fieldsOf(Object.entries(fieldsOf(config['auths']))
    .find(([address]) => hostOf(address) === hostOf(key))?.[1]);
  if (typeof token === 'string' && token !== '') return { token };
  if (typeof auth !== 'string' || auth === '') return undefined;
  const [user, ...rest] = Buffer.from(auth, 'base64').toString().split(':');
  return { user: user!, password: rest.join(':') };
}

const fieldsOf = (value: unknown): Fields => (isFields(value) ? value : {});
const hostOf = (address: string): string => address.replace(/^https?:\/\//, '').split('/')[0]!;

/** The protocol of docker-credential-helpers: `get` reads the server's address and prints JSON. */
function askProgram(program: string, key: string): Credentials | undefined {
  const { status, stdout, stderr, error } = spawnSync(program, ['get'], { input: key, timeout: HELPER_MS });
  // A program that ends without reading its input has still answered.
  if (status === null) throw invalidImage(`${program}, which Docker's config.json names, cannot run: ${error?.message}`);
  if (stdout.includes('credentials not found')) return undefined;
  if (status !== 0) throw invalidImage(`${program} failed: ${`${String(stdout)}${String(stderr)}`.trim()}`);
  const { Username: user, Secret: secret } = fieldsOf(parsed(stdout, `the answer of ${program}`));
  if (typeof secret !== 'string' || secret === '') return undefined;
  return user === '<token>' ? { token: secret } : { user: String(user), password: secret };
}

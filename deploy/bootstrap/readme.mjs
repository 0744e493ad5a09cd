// Run by npm around packing. The npm website cannot follow relative links into the package, so if package.json names a
// `repository`, the packed README links there instead, at the packed commit.
// The checkout's README is restored afterwards.

import { spawnSync } from 'node:child_process';
import { copyFileSync, existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';

const README = 'README.md';
const ORIGINAL = '.netreel/README.unpacked.md';
const SHORTHANDS = { github: 'github.com', gitlab: 'gitlab.com', bitbucket: 'bitbucket.org' };

/** The web address of a repository that is given in any of npm's forms. */
function webAddress(url) {
  const [, service = 'github', name] = /^(?:(github|gitlab|bitbucket):)?([\w.-]+(?:\/[\w.-]+)+)$/.exec(url) ?? [];
  const place =
    name === undefined
      ? url.replace(/^[\w+]+:\/\/([^/@]+@)?|^[^/@]+@/, '').replace(/:(?!\d+\/)/, '/')
      : `${SHORTHANDS[service]}/${name}`;
  return `https://${place.replace(/(\.git)?\/?(#.*)?$/, '')}`;
}

/** `markdown` with absolute links. Code is left alone, and pictures point at the file itself, not at its page. */
function withAbsoluteLinks(markdown, address, folder) {
  const commit = spawnSync('git', ['rev-parse', 'HEAD'], { encoding: 'utf8' });
  const revision = commit.status === 0 ? commit.stdout.trim() : 'HEAD';
  const { hostname } = new URL(address);
  const site = hostname.includes('gitlab') ? `${address}/-` : address;
  const page = hostname === SHORTHANDS.bitbucket ? 'src' : 'blob';
  return markdown.replace(
    /^```[^]*?^```|`[^`\n]*`|(!?)\[([^\]]*)\]\((?![a-z]+:|#)([^)\s]+)\)/gm,
    (match, picture, text, target) =>
      target === undefined
        ? match
        : `${picture}[${text}](${site}/${picture ? 'raw' : page}/${revision}/${folder}${target})`,
  );
}

function pack() {
  const { repository } = JSON.parse(readFileSync('package.json', 'utf8'));
  if (repository === undefined) return;
  const { url = repository, directory } = repository;
  const original = readFileSync(README, 'utf8');
  const packed = withAbsoluteLinks(original, webAddress(url), directory === undefined ? '' : `${directory}/`);
  // After a failed attempt the links are absolute already, and the saved copy is the only original.
  if (packed === original) return;
  mkdirSync('.netreel', { recursive: true });
  copyFileSync(README, ORIGINAL);
  writeFileSync(README, packed);
}

if (process.argv[2] === 'pack') pack();
else if (existsSync(ORIGINAL)) renameSync(ORIGINAL, README);

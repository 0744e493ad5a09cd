// Links in pages: whatever a page points at in this repository has to be there.

import { posix } from 'node:path';

/** Complaints about the links of one page; `known` holds every file and folder of the repository. */
export function checkLinks(path: string, text: string, known: ReadonlySet<string>): string[] {
  return linksOf(text).flatMap(({ target, line }) => {
    const [file] = target.split('#');
    if (file === undefined || file === '' || /^[a-z]+:/i.test(file)) return [];
    const resolved = posix.normalize(posix.join(posix.dirname(path), decodeURIComponent(file))).replace(/\/$/, '');
    return known.has(resolved) ? [] : [`${path}:${line}: ${target} is not there; mend the link or write the file`];
  });
}

/** Complaints about links to headings; `anchors` holds those of every page. */
export function checkAnchors(path: string, text: string, anchors: ReadonlyMap<string, readonly string[]>): string[] {
  return linksOf(text).flatMap(({ target, line }) => {
    const [file, anchor] = target.split('#');
    const present = anchors.get(file ? posix.join(posix.dirname(path), file) : path);
    if (anchor === undefined || present === undefined || present.includes(anchor)) return [];
    return [`${path}:${line}: ${target} names no heading of that page; mend the link`];
  });
}

/** The anchors that GitHub gives the headings of a page. */
export function anchorsOf(text: string): string[] {
  const headings = text.replace(/^```[^]*?^```/gm, '').matchAll(/^#+ (.*)/gm);
  return [...headings].map((match) => match[1]!.toLowerCase().replace(/[^\w -]/g, '').replaceAll(' ', '-'));
}

/** Targets of inline links and of reference definitions, outside code. */
function linksOf(text: string): { readonly target: string; readonly line: number }[] {
  const found: { target: string; line: number }[] = [];
  let fence = false;
  text.split('\n').forEach((raw, place) => {
    if (/^\s*(```|~~~)/.test(raw)) fence = !fence;
    if (fence) return;
    const line = raw.replace(/`[^`]*`/g, '');
    for (const match of line.matchAll(/\]\(\s*<?([^)\s>]+)/g)) found.push({ target: match[1]!, line: place + 1 });
    const definition = /^\s*\[[^\]]+\]:\s*(\S+)/.exec(line);
    if (definition !== null) found.push({ target: definition[1]!, line: place + 1 });
  });
  return found;
}

const ROOT_FOLDERS = '(?:packages|services|deploy|test|docs|contributing|proto|scenarios)';
/** Between backticks, a folder or a file; in commands to be typed, whatever ends like a file. */
const FROM_ROOT = [
  new RegExp(`\`(${ROOT_FOLDERS}/[\\w./-]*[\\w/])\``, 'g'),
  new RegExp(`(?<![\\w./-])(${ROOT_FOLDERS}/[\\w./-]*\\.(?:yaml|mjs|ts|md|proto))\\b`, 'g'),
];
/** Between backticks: anything below `src`, and any TypeScript file. */
const PARTIAL = /`(src\/[\w./-]*|[\w-][\w./-]*\.tsx?)`/g;

/**
 * Complaints about the paths that a page names. A path from the root may also start at the page. A partial path, which
 * only pages about the code are checked for, must be the end of a path: within its package, for a package's README.
 */
export function checkPaths(path: string, text: string, known: ReadonlySet<string>): string[] {
  const folder = posix.dirname(path);
  const isOfPackage = /^(packages|services)\//.test(path);
  const isAboutCode = isOfPackage || /^(ARCHITECTURE|CONTRIBUTING|STYLE|test\/README)\.md$|^contributing\//.test(path);
  const near = isAboutCode ? [...known].filter((each) => !isOfPackage || each.startsWith(`${folder}/`)) : [];
  const exists = (name: string): boolean => known.has(name) || known.has(posix.join(folder, name))
    || near.some((each) => each.endsWith(`/${name}`));
  return text.split('\n').flatMap((line, place) => {
    const names = [...FROM_ROOT, ...(isAboutCode ? [PARTIAL] : [])]
      .flatMap((form) => [...line.matchAll(form)].map((match) => match[1]!.replace(/\/$/, '')));
    return [...new Set(names)].filter((name) => !exists(name))
      .map((name) => `${path}:${place + 1}: ${name} is not there; name the file as it is called now`);
  });
}

/** All files, and all folders above them. */
export function withFolders(files: readonly string[]): Set<string> {
  const known = new Set<string>(['.']);
  for (let path of files) {
    for (; path !== '.' && !known.has(path); path = posix.dirname(path)) known.add(path);
  }
  return known;
}

// The language of the cases, for the real disk and the lab's alike. README.md describes it.

const FOLDERS = ['a', 'b', 'bind', 'layer', 'other'];
/** What each of those holds, synced, at the start. In a layer, `image` is a file of the image. */
const FILES = { old: 'o'.repeat(100), db: 'd'.repeat(8192), image: 'i'.repeat(100) };

/** Each step writes a letter of its own, and its last word says how often. */
const stepsOf = (line) =>
  line.split('; ').map((step, index) => {
    const [call, ...words] = step.split(' ');
    const data = Buffer.alloc(Number(words.at(-1)) || 0, 'A'.charCodeAt(0) + index);
    return { call, path: words[0], argument: words[1], data };
  });

/** What differs from the start. `read` gives a file's text, or a folder's names. */
function changesIn(read) {
  const start = new Map(
    FOLDERS.flatMap((folder) => Object.entries(FILES).map(([name, text]) => [`${folder}/${name}`, text])),
  );
  const describe = (path) => {
    const [found, before] = [read(path), start.get(path)];
    start.delete(path);
    if (typeof found === 'string') return found === before ? [] : [`${path}=${runsIn(found)}`];
    return found.length === 0 ? [`${path}/`] : found.flatMap((name) => describe(`${path}/${name}`));
  };
  const changed = FOLDERS.flatMap(describe).sort();
  return [...changed, ...[...start.keys()].map((path) => `-${path}`)].join(' ');
}

const runsIn = (text) => text.replaceAll('\0', '_').replace(/(.)\1*/g, (run, letter) => `${letter}${run.length}`);

module.exports = { FILES, FOLDERS, changesIn, stepsOf };

// Names and contents for the copies of a scenario that searches and drills write.

import { partsOfName } from '@netreel/network-history';
import { UPLOAD_PREFIX, composeElsewhere, importsOf, isCheckFile } from '@netreel/scenario';
import { shareElsewhere } from '@netreel/share';
import type { WrittenScenario } from './written.js';

type Content = ReturnType<WrittenScenario['with']>;

/**
 * The contents of the scenario `source` for the file `copy`. Folders, programs and a Compose project are read again,
 * so that the copy can show a fix. Of `files` it carries those that it names, such as checks with their imports.
 */
export function movedTo(copy: string, source: string, content: Content, files: WrittenScenario['files']): Content {
  const { 'shared': _shared, 'programs-taken': _taken, share, compose, stack, ...rest } = content;
  const text = JSON.stringify(rest);
  const named = Object.entries(files).filter(([path]) =>
    text.includes(JSON.stringify(partsOfName(path)[0].replace(UPLOAD_PREFIX, '')).slice(0, -1)),
  );
  const imported = named.flatMap(([path]) =>
    isCheckFile(path) ? Object.entries(importsOf(path, (each) => files[each]).imports ?? {}) : [],
  );
  return {
    ...rest,
    ...(share === undefined ? {} : { share: shareElsewhere(share, source, copy) }),
    ...(compose === undefined ? {} : { compose: composeElsewhere(compose, source, copy) }),
    ...(stack === undefined ? {} : { stack: composeElsewhere(stack, source, copy) }),
    ...(named.length === 0 ? {} : { included: Object.fromEntries([...named, ...imported]) }),
  };
}

/** Text as a file name; empty if it has no Latin letter or digit. */
export function slugOf(text: string): string {
  return text
    .toLowerCase()
    .replace(/[^a-z0-9]+/g, '-')
    .replace(/^-|-$/g, '')
    .slice(0, 70);
}

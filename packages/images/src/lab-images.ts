// The image store as the hosts of one lab see it. The first real image loads the store's code.

import type { ImageAnswer, RealImages } from '@netreel/engine';
import type { CutOffs, ImageQuestion } from '@netreel/process';
import type { ImageStore } from './store/store.js';

/** {@link RealImages} for all hosts. */
export interface LabImageStore extends Omit<RealImages, 'lookUp'> {
  lookUp(question: ImageQuestion, isLive: boolean): ImageAnswer;
}

/* eslint-disable @typescript-eslint/no-require-imports -- an engine cannot wait for `import()` */
const lookupCode = () => require('./lookup.js') as typeof import('./lookup.js');
/* eslint-enable @typescript-eslint/no-require-imports */

/** Whether the store has an image of this full name. `home` is the folder for runs. */
export const isStoredImage = (name: string, home: string): boolean =>
  lookupCode().openStoreOf(home).idOf(name) !== undefined;

/** `recorded` holds the answers of the run that the lab re-executes or continues. `home` is the folder for runs. */
export function labImageStore(recorded: CutOffs, home?: string): LabImageStore {
  const store = (): ImageStore => lookupCode().openStoreOf(home);
  /** By name. A scenario keeps the image that it got first; the user of a live lab may load another. */
  const answers = new Map<string, ImageAnswer>();
  return {
    lookUp: (question, isLive) => {
      const { name } = question;
      const known = recorded.imageAnswer(question)
        ?? (isLive ? undefined : recorded.imageFound(name) ?? answers.get(name));
      const answer = known ?? lookupCode().lookUp(store(), name);
      answers.set(name, answer);
      return answer;
    },
    store: (archive) => lookupCode().runFetcher(store(), ['load'], archive),
    configuration: (id) => (store().has(id) ? store().configuration(id) : undefined),
  };
}

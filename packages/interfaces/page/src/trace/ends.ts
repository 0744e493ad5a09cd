// The ends of the traced connection, which the address holds too.

import { ofRun } from '../view/state.js';

export const from = ofRun('');
export const target = ofRun('');
/** The target's text while it is edited. */
export const draft = ofRun('');

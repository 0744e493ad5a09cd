// Operations of any name, which a model of the user's describes.

import { findNonLinearizable } from '../linearizable.js';
import type { DataType } from './data-type.js';
import { drawWithOld } from './register.js';

export const custom: DataType<never, 'linearizable'> = {
  changes: {},
  checks: { linearizable: (operations, { model }) => findNonLinearizable(operations, model!) },
  noun: 'operation',
  isOpaque: true,
  draw: drawWithOld,
  // A model may allow several results of one read, so only its check can compare copies.
  contentOf: () => '',
  elle: () => 'Elle cannot check the operations of your own model',
};

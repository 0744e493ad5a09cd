import type { CommandContext } from '../context.js';
import { projectContext } from './project-context.js';

test('a notice that each trial has is shown once', async () => {
  const shown: string[] = [];
  const context = { notice: (text: string) => shown.push(text), raw: {} };
  const { notice } = await projectContext(context as unknown as CommandContext);
  for (const text of ['first', 'second', 'first']) notice(text);
  expect(shown).toEqual(['first', 'second']);
});

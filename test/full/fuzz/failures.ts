// What went wrong in a property test: each kind once, with the first input that showed it.

const INPUT_SHOWN = 1_500;
const FRAMES_SHOWN = 6;

export class Failures {
  private readonly kinds = new Map<string, { readonly input: string; readonly error: string; count: number }>();

  /** `input`: what brings it back. Two errors are of one kind when they come from the same lines. */
  add(input: string, error: unknown): void {
    const { message, stack = '' } = error instanceof Error ? error : new Error(String(error));
    const frames = stack
      .split('\n')
      .filter((line) => /^\s+at /.test(line))
      .slice(0, FRAMES_SHOWN)
      .join('\n');
    const known = this.kinds.get(frames);
    if (known !== undefined) known.count++;
    else this.kinds.set(frames, { input: input.slice(0, INPUT_SHOWN), error: `${message}\n${frames}`, count: 1 });
  }

  /** For a person; empty when nothing failed. */
  told(): string {
    return [...this.kinds.values()]
      .map(({ input, error, count }) => `${count} times, first by ${input}\n${error}`)
      .join('\n\n');
  }
}

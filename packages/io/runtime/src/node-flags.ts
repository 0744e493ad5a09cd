// The options of Node.js that a child process of Netreel inherits.

const SCRIPT_FLAG = /^(?:-e|-p|-pe|--eval|--print|--input-type)$/;

/** With the script of `node -e`, a child would repeat its parent's command and start further ones without end. */
export const inheritedNodeFlags = (flags: readonly string[] = process.execArgv): string[] =>
  flags.filter((flag, place) => {
    const isValue = SCRIPT_FLAG.test(flags[place - 1] ?? '');
    return !isValue && !SCRIPT_FLAG.test(flag.split('=')[0]!);
  });

/** Descriptors and the open file descriptions behind them. */
export const DESCRIPTORS = {
  'each open has an offset of its own': ['put a onetwo', 'open x a r', 'open y a r', 'read x 3 -> one',
    'read y 6 -> onetwo', 'read x 9 -> two', 'read x 9 -> ""'],
  'a read at an offset leaves the offset alone': ['put a onetwo', 'open x a r', 'read x 3 3 -> two', 'read x 3 -> one'],
  'a closed descriptor is refused': ['open x a w', 'close x', 'write x one -> EBADF', 'close x -> EBADF'],
  'the mode of opening limits the calls': ['put a one', 'open in a r', 'write in x -> EBADF', 'open out a a',
    'read out 1 -> EBADF'],
  'a child shares the offset of an inherited file': ['open x a w', 'write x one', 'spawn c "printf two" 1=x',
    'wait c -> 0', 'write x three', 'get a -> onetwothree'],
  'a child reads on from its parent\'s offset': ['put a onetwo', 'open x a r', 'read x 3', 'spawn c cat 0=x 1=pipe',
    'drain c.1 -> two', 'wait c -> 0', 'read x 9 -> ""'],
  'a child keeps a file that its parent has closed': ['open x a w', 'spawn c cat 0=pipe 1=x', 'close x',
    'send c.0 late', 'end c.0', 'wait c -> 0', 'get a -> late'],
  'a child gets a descriptor beyond the first three': ['open x a w', 'self c "write 3 side" 3=x', 'wait c -> 0',
    'get a -> side'],
};

import { StreamDecoder } from './stream-decoder.js';

it('keeps a character whole that is cut between pieces', () => {
  const texts: string[] = [];
  const decoder = new StreamDecoder((text) => texts.push(text));
  for (const byte of Buffer.from('ä€💀')) decoder.write(Buffer.of(byte));
  expect(texts).toEqual(['ä', '€', '💀']);
});

it('passes on the start of a character whose rest does not come', async () => {
  const text = await new Promise((resolve) => new StreamDecoder(resolve).write(Buffer.of(0xe2, 0x82)));
  expect(text).toBe('\udce2\udc82');
});

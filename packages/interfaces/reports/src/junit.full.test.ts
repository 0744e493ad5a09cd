import { junitXml } from './junit.js';

it('counts each kind of result, and gives a message its first line', () => {
  const cases = (['failure', 'error', 'skipped'] as const).map((element) => ({
    name: element,
    text: 'a\nb',
    result: { element, message: 'c\nd' },
  }));
  const xml = junitXml([{ name: 'shop', cases: [...cases, { name: '"<&' }] }], 1500);
  expect(xml).toContain('<testsuites tests="4" failures="1" errors="1" skipped="1" time="1.500">');
  expect(xml).toContain('<failure message="c">a\nb</failure>');
  expect(xml).toMatch(/<skipped message="c"\/>\s+<system-out>a\nb</);
  expect(xml).toContain('<testcase classname="shop" name="&quot;&lt;&amp;"/>');
});

it('leaves out the characters that XML forbids, and no others', () => {
  const output = 'a\0\u001b\ufffe\uffff\ud800b\udc00\t한😀\ufffd';
  expect(junitXml([{ name: 'shop', cases: [], output }], 0)).toContain('>ab\t한😀\ufffd<');
});

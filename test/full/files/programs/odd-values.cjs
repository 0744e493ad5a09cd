// Hands numbers and names that make no sense to every call that leads to a record.

const fs = require('node:fs');

const NUMBERS = [
  -1,
  -0,
  0.5,
  NaN,
  Infinity,
  -Infinity,
  2 ** 32 - 1,
  2 ** 53 - 1,
  -(2 ** 53),
  1e300,
  2n ** 62n,
  -5n,
  '7',
  null,
];
const NAMES = ['', 'a'.repeat(300), 'ä'.repeat(200), `${'a/'.repeat(3000)}b`, Buffer.of(0xff, 0xfe), '\ud800', '\n'];
const attempt = (call) => {
  try {
    call();
  } catch {
    /* Only the lab has to survive. */
  }
};

process.chdir('/tmp');
const descriptor = fs.openSync('file', 'w+');
for (const value of NUMBERS) {
  attempt(() => fs.writeSync(descriptor, Buffer.from('x'), 0, 1, value));
  attempt(() => fs.writeSync(descriptor, 'x', value));
  attempt(() => fs.writevSync(descriptor, [Buffer.from('x')], value));
  attempt(() => fs.utimesSync('file', value, value));
  attempt(() => fs.utimesSync('file', String(value), new Date(Number(value))));
  attempt(() => fs.ftruncateSync(descriptor, value));
  attempt(() => fs.fchmodSync(descriptor, value));
  attempt(() => fs.futimesSync(descriptor, value, value));
  attempt(() => fs.mkdirSync(`folder${String(value)}`, value));
  attempt(() => fs.openSync(`file${String(value)}`, 'w', value));
}
for (const name of NAMES) {
  attempt(() => fs.symlinkSync(name, `link${name.length}`));
  attempt(() => fs.linkSync('file', name));
  attempt(() => fs.renameSync(name, Buffer.concat([Buffer.from(name), Buffer.from('2')])));
  attempt(() => fs.writeFileSync(name, name));
}
console.log('survived');

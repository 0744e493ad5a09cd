// Appends lines to a log, with one write for each.

const { closeSync, openSync, unlinkSync, writeSync } = require('node:fs');

function append(file, lines) {
  const descriptor = openSync(file, 'a');
  for (let line = 0; line < lines; line++) writeSync(descriptor, `GET /items/${line} 200 0.4 ms\n`);
  closeSync(descriptor);
  unlinkSync(file);
}

if (require.main === module) append(process.argv[2], Number(process.argv[3]));
module.exports = append;

// An append-only file of JSON records. A checksum on each line lets the reader drop a torn end.

const fs = require('node:fs');
const { dirname } = require('node:path');

function checksum(text) {
  let sum = 0x811c9dc5;
  for (let at = 0; at < text.length; at++) sum = Math.imul(sum ^ text.charCodeAt(at), 0x1000193);
  return (sum >>> 0).toString(16).padStart(8, '0');
}

/** After a failed write, memory and file may differ. The program ends, and its restart reads the file again. */
function orExit(action) {
  try {
    return action();
  } catch (error) {
    console.error(`the journal failed: ${error.message}`);
    return process.exit(1);
  }
}

/** Returns the records that the file has, and the functions that add more. Records are ASCII. */
exports.openJournal = (path) =>
  orExit(() => {
    const file = fs.openSync(path, 'a+');
    const records = [];
    let intactBytes = 0;
    for (const line of fs.readFileSync(file, 'latin1').split('\n').slice(0, -1)) {
      if (line.slice(0, 8) !== checksum(line.slice(8))) break;
      records.push(JSON.parse(line.slice(8)));
      intactBytes += line.length + 1;
    }
    fs.ftruncateSync(file, intactBytes);
    // A killed process may have left records that are not on the disk yet.
    fs.fsyncSync(file);
    fs.fsyncSync(fs.openSync(dirname(path), 'r'));
    const lineOf = (record) => `${checksum(JSON.stringify(record))}${JSON.stringify(record)}\n`;
    return {
      records,
      append: (...added) => orExit(() => fs.appendFileSync(file, added.map(lineOf).join(''))),
      sync: () => orExit(() => fs.fsyncSync(file)),
    };
  });

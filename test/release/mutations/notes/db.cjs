// A table is a file with a line of JSON for each row. GET reads it, POST inserts a row, and PATCH renames a column.

const fs = require('node:fs');
const http = require('node:http');
const { json } = require('node:stream/consumers');

const read = (path) => (fs.existsSync(path) ? fs.readFileSync(path, 'utf8') : '');

async function answer(request) {
  const table = `/data${request.url}`;
  if (request.method === 'POST') {
    const fields = await json(request);
    // As in SQL servers, a sequence outlasts the rows of its table.
    fs.appendFileSync(`${table}.sequence`, '.', { flush: true });
    const row = { id: read(`${table}.sequence`).length, ...fields };
    fs.appendFileSync(table, `${JSON.stringify(row)}\n`, { flush: true });
    return row;
  }
  if (request.method === 'PATCH') {
    const { from, to } = await json(request);
    fs.writeFileSync(table, read(table).replaceAll(`"${from}":`, `"${to}":`), { flush: true });
  }
  const lines = read(table).split('\n').filter(Boolean);
  return lines.map((line) => JSON.parse(line));
}

http.createServer(async (request, response) => response.end(JSON.stringify(await answer(request)))).listen(80);

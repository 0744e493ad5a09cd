// Answers with a page of 40 kB, and keeps no connection.

const { createServer } = require('node:http');

const PAGE = 'x'.repeat(40_000);
createServer((_request, response) => response.setHeader('Connection', 'close').end(PAGE)).listen(80);

// An express service that asks the next one, if there is one, before it answers: `node relay.cjs [HOST]`.
const http = require('node:http');
const express = require('express');

const [host] = process.argv.slice(2);
express()
  .get('/', (_, response) => {
    if (host === undefined) return response.json({ hello: 'world' });
    const request = http.get({ host, timeout: 500 }, (answer) => answer.pipe(response));
    request.on('timeout', () => request.destroy()).on('error', () => response.end('unavailable'));
  })
  .listen(80);

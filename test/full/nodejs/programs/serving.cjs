// An HTTPS server with the certificate that it is given.
'use strict';

const { pair } = require('./report.cjs');
require('node:https')
  .createServer(pair(process.argv[2]), (request, response) => response.end('hello'))
  .listen(443);

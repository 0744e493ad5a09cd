// Asks a server without a word about certificates.
'use strict';

const url = process.argv[2];
fetch(url)
  .then((response) => response.text())
  .then(console.log, ({ cause }) => console.log(cause.code));

// The conversations as a program of their own, for a container: `node told.js HOST`.

import { converse } from './conversations.js';

const [, , host = 'localhost'] = process.argv;
void converse({ host, port: 5432, user: 'postgres', password: 'secret', database: 'postgres' }).then((answers) => {
  process.stdout.write(`${JSON.stringify(answers)}\n`);
  process.exit();
});

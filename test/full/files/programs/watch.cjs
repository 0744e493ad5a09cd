// Prints what one kind of watcher reports of /data/config, for five seconds.

const fs = require('node:fs');

const WATCHERS = {
  folder: () => fs.watch('/data', (event, name) => console.log(event, name)),
  recursive: () => fs.watch('/data', { recursive: true }, (event, name) => console.log(event, name)),
  promises: async () => {
    for await (const { eventType, filename } of fs.promises.watch('/data/config')) console.log(eventType, filename);
  },
  polling: () => fs.watchFile('/data/config', { interval: 100 }, (now, before) => console.log(before.size, now.size)),
};

WATCHERS[process.argv[2]]();
setTimeout(process.exit, 5000);

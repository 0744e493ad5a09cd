// Increments a key in Redis every two seconds.

const Redis = require('ioredis');

const report = (error) => console.error(error.message);
const redis = new Redis({ host: 'server', socketTimeout: process.env.VERSION === 'old' ? undefined : 5000 });
redis.on('error', report);
setInterval(() => redis.incr('ticks').then((ticks) => console.log(`tick ${ticks} done`), report), 2000);

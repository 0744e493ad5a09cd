// What lies outside the order service: the front end, which repeats a request at the other server, and the mail
// provider, which ignores a mail whose id it knows.

const { answerCalls, call, serveHttp, sleep } = require('../lib/calls.cjs');

const servers = process.argv.slice(2);
const ATTEMPTS = 4;
const mails = new Map();
let requests = 0;

async function withRetries(method, argument, timeoutMs) {
  const first = requests++;
  for (let attempt = 0; ; attempt++) {
    try {
      return await call(servers[(first + attempt) % servers.length], method, argument, timeoutMs);
    } catch (error) {
      if (attempt + 1 === ATTEMPTS) throw error;
      await sleep(200);
    }
  }
}

answerCalls({ mail: ({ id, item }) => void mails.set(id, item) });
serveHttp({
  'POST /orders': (item) => withRetries('order', { requestKey: `request-${requests}`, item: Number(item) }, 1000),
  async 'GET /mails'() {
    await withRetries('settle', {}, 3000);
    return [...mails.values()];
  },
});

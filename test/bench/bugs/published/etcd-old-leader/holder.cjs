// Holds a key under a lease, and checks that the key lives as long as etcd has promised.

const { setTimeout: sleep } = require('node:timers/promises');
const { always } = require('netreel/assert');

const TTL_SECONDS = 5;
const members = process.argv.slice(2);

async function holdOneLease() {
  let renewedAtMs = performance.now();
  const { ID } = await call('lease/grant', { TTL: TTL_SECONDS });
  const key = btoa(ID);
  await call('kv/put', { key, lease: ID });
  for (;;) {
    const sentAtMs = performance.now();
    const renewal = await call('lease/keepalive', { ID }).catch(() => undefined);
    if (renewal?.result?.TTL > 0) {
      renewedAtMs = sentAtMs;
      console.log('renewed');
    }
    const range = await call('kv/range', { key }).catch(() => undefined);
    const isGone = range !== undefined && range.kvs === undefined;
    const ageMs = Math.round(performance.now() - renewedAtMs);
    always(!isGone || ageMs >= TTL_SECONDS * 1000, 'a renewed lease lasts for its TTL', { ageMs });
    if (isGone) return;
    await sleep(1000);
  }
}

/** After a failure, the next call goes to another member. */
async function call(path, body) {
  try {
    const response = await fetch(`http://${members[0]}:2379/v3/${path}`, {
      method: 'POST',
      body: JSON.stringify(body),
      signal: AbortSignal.timeout(1000),
    });
    if (!response.ok) throw new Error(await response.text());
    return await response.json();
  } catch (error) {
    members.push(members.shift());
    throw error;
  }
}

async function main() {
  for (;;) await holdOneLease().catch(() => sleep(1000));
}

main();

// Queues a job every ten seconds, and works on it.

const PgBoss = require(process.env.VERSION);

const report = (error) => console.error(error.message);

async function main() {
  const boss = new PgBoss({
    host: 'server',
    user: 'postgres',
    database: 'postgres',
    keepAlive: true,
    keepAliveInitialDelayMillis: 5000,
  }).on('error', report);
  await boss.start();
  const send = () => boss.send('invoices', {}).catch(report);
  await send();
  await boss.work('invoices', { newJobCheckIntervalSeconds: 10 }, async ({ id }) => console.log(`job ${id} done`));
  setInterval(send, 10_000);
}

main().catch((error) => {
  report(error);
  process.exit(1);
});

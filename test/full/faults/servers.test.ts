// The imitated servers sync as they are configured: set up for it, they lose no acknowledged write and come up again.

import { FaultLab } from './lab.js';

const FILES = {
  'nats-always.conf': 'jetstream { store_dir: "/data", sync_interval: always }',
  'mosquitto.conf':
    'listener 1883\nallow_anonymous true\npersistence true\nautosave_interval 1\nautosave_on_changes true',
  'nats.js': `const [subject, body] = process.argv.slice(2);
    const socket = require('net').connect(4222, '172.17.0.2');
    socket.write(\`CONNECT {}\\r\\nSUB in 1\\r\\nPUB \${subject} in \${body.length}\\r\\n\${body}\\r\\n\`);
    socket.on('data', (data) => { if (/^MSG/m.test(data)) { console.log(\`\${data}\`); process.exit(); } });`,
};

function labWith(server: string, seed = 1) {
  const lab = new FaultLab(1, seed, FILES);
  lab.type(`docker run -d --name db ${server}; sleep 1`);
  const losePower = (keys: string): void => {
    lab.fault(`power-loss: host1, restore: true, for: 1s, ${keys}`);
    lab.seconds(3);
  };
  return { lab, losePower, exec: (line: string): string => lab.type(`docker exec db ${line}`) };
}

describe('redis', () => {
  it.each([
    ['always', 0, '1'],
    ['everysec', 0, ''],
    ['everysec', 1, '1'],
    ['no', 5, ''],
  ])('with appendfsync %s, a write that is %i s old leaves %j', (policy, seconds, left) => {
    const { lab, losePower, exec } = labWith(`redis --appendonly yes --appendfsync ${policy}`);
    exec('sh -c "redis-cli set first 1; redis-cli set key 1"');
    lab.seconds(seconds);
    losePower('unsynced: lost');
    expect(exec('redis-cli get key')).toBe(left);
    expect(lab.caveats()).toEqual([]);
  });

  it.each([
    [1, ''],
    [4, '1'],
  ])('after %i s, a sync of 3 s in the background leaves %j', (seconds, left) => {
    const { lab, losePower, exec } = labWith('redis --appendonly yes');
    lab.seconds(2);
    lab.fault('disk: slow, by: 3s');
    expect(exec('redis-cli set key 1')).toBe('OK');
    lab.seconds(seconds);
    losePower('unsynced: lost');
    lab.seconds(10);
    expect(exec('redis-cli get key')).toBe(left);
  });

  it('cuts a torn end off its log, a whole transaction at a time, and appends behind the rest', () => {
    const counts = [1, 2, 3, 4, 5, 6].map((seed) => {
      const { losePower, exec } = labWith('redis --appendonly yes --appendfsync no', seed);
      const both = 'redis-cli eval "redis.call([[incr]], [[a]]) redis.call([[incr]], [[b]])" 0';
      exec(`sh -c '${both}; sync; ${both}; ${both}; ${both}'`);
      losePower('unsynced: torn');
      exec(both);
      losePower('unsynced: kept');
      const [a, b] = exec('redis-cli mget a b').split('\n');
      expect(a).toBe(b);
      return Number(a);
    });
    // One was synced, at most two of the next three are whole, and one came after.
    expect(counts.filter((count) => count < 2 || count > 4)).toEqual([]);
    expect(new Set(counts).size).toBeGreaterThan(1);
  });

  it.each([1, 2, 3, 4])('has the old or the new snapshot after a power loss at file call %i of SAVE', (calls) => {
    const { lab, exec } = labWith('redis', calls);
    exec('sh -c "redis-cli set key old; redis-cli save; redis-cli set key new"');
    lab.fault(`power-loss: host1, container: db, after-file-calls: ${calls}, unsynced: torn, restore: true, for: 1s`);
    expect(lab.succeeds('docker exec db redis-cli save')).toBe(false);
    lab.seconds(3);
    expect(exec('redis-cli get key')).toMatch(calls < 3 ? /^old$/ : calls === 3 ? /^(old|new)$/ : /^new$/);
  });

  it('refuses writes while its log cannot be written, and catches up', () => {
    const { lab, losePower, exec } = labWith('redis --appendonly yes');
    const lift = lab.fault('disk: full');
    expect([exec('redis-cli incr key'), exec('sh -c "redis-cli incr key; true"')]).toEqual([
      '1',
      expect.stringContaining('MISCONF Errors writing to the AOF file: No space'),
    ]);
    lift();
    lab.seconds(2);
    losePower('unsynced: lost');
    expect(exec('redis-cli incr key')).toBe('2');
  });
});

describe('JetStream', () => {
  const kept = (server: string, fault: string): string | undefined => {
    const { lab } = labWith(server);
    const ask = (words: string): string =>
      lab.type(`docker run --rm -v /nats.js:/nats.js node:20 node /nats.js ${words}`);
    ask('\'$JS.API.STREAM.CREATE.s\' \'{"name":"s","subjects":["s"],"max_msgs":2}\'');
    lab.seconds(40);
    for (const body of ['a', 'b', 'c']) ask(`s ${body}`);
    lab.fault(`${fault}, restore: true, for: 1s`);
    lab.seconds(3);
    return /"messages":(\d+).*"last_seq":(\d+)/.exec(ask("'$JS.API.STREAM.INFO.s' {}"))?.slice(1).join(' to ');
  };

  it('keeps acknowledged messages when it is killed, and at a power loss if it always syncs', () => {
    expect(kept('nats -js', 'kill: db')).toBe('2 to 3');
    expect(kept('nats -js', 'power-loss: host1, unsynced: lost')).toBe('0 to 0');
    expect(kept('-v /nats-always.conf:/n.conf nats -c /n.conf', 'power-loss: host1, unsynced: torn')).toBe('2 to 3');
  });
});

it('mosquitto keeps a retained message if it saves on each change', () => {
  const { losePower, exec } = labWith('-v /mosquitto.conf:/mosquitto/config/mosquitto.conf eclipse-mosquitto');
  exec('mosquitto_pub -q 1 -r -t topic -m kept');
  losePower('unsynced: lost');
  expect(exec('mosquitto_sub -t topic -C 1 -W 1')).toBe('kept');
});

it('postgres keeps synchronous commits, may lose others, and starts on a torn file', () => {
  const { lab, losePower, exec } = labWith('-e POSTGRES_PASSWORD=secret postgres');
  const sql = (...lines: readonly string[]): string =>
    exec(`psql -U postgres -qAt ${lines.map((line) => `-c '${line}'`).join(' ')}`);
  lab.seconds(5);
  sql('create table t (n int)', 'insert into t values (1)');
  sql('set synchronous_commit = off', 'insert into t values (2)');
  losePower('unsynced: lost');
  sql('insert into t values (3)');
  lab.fault('power-loss: host1, container: db, after-file-calls: 1, unsynced: torn, restore: true, for: 1s');
  expect(() => sql('insert into t values (4)')).toThrow();
  lab.seconds(3);
  expect(sql('select n from t order by n')).toBe('1\n3');
});

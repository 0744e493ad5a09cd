// A stream with three replicas as a set.

const { connect } = require('nats');

const STREAM = 'orders';
const NO_SUCH_MESSAGE = 10037;

const connected =
  (operation) =>
  async ({ target, value }) => {
    const connection = await connect({ servers: target, reconnect: false });
    try {
      return await operation(connection, value);
    } finally {
      await connection.close();
    }
  };

exports.create = connected(async (connection) => {
  const { streams } = await connection.jetstreamManager();
  await streams.add({ name: STREAM, subjects: [STREAM], num_replicas: 3 });
});

exports.add = connected((connection, value) => connection.jetstream().publish(STREAM, String(value)));

exports.read = connected(async (connection) => {
  const { streams } = await connection.jetstreamManager();
  const { state, cluster } = await streams.info(STREAM);
  if (!cluster.leader) throw new Error('the stream has no leader');
  const values = [];
  for (let seq = 1; seq <= state.last_seq; seq++) {
    try {
      values.push((await streams.getMessage(STREAM, { seq })).json());
    } catch (error) {
      if (error.api_error?.err_code !== NO_SUCH_MESSAGE) throw error;
    }
  }
  return values;
});

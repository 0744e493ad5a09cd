// PostgreSQL through drivers, query builders and mappers.
const assert = require('node:assert/strict');
const { Pool } = require('pg');
const check = require('./check.cjs');

const url = 'postgres://app:secret@db/shop';
const pool = new Pool({ connectionString: url });

check({
  'pg': async () => {
    await pool.query('create table numbers (n int, j jsonb)');
    await Promise.all([1, 2, 3].map((n) => pool.query('insert into numbers values ($1, $2)', [n, { n }])));
    assert.deepEqual((await pool.query('select sum(n)::int as sum from numbers')).rows, [{ sum: 6 }]);
  },
  'postgres': async () => {
    const { default: postgres } = await import('postgres');
    const sql = postgres(url, { onnotice: () => {} });
    assert.deepEqual([...(await sql`select n from numbers where n = any(${[1, 2]}) order by n`)], [{ n: 1 }, { n: 2 }]);
    const heard = new Promise((done) => {
      void sql.listen('news', done).then(() => sql.notify('news', 'now'));
    });
    assert.equal(await heard, 'now');
    await sql.end();
  },
  'knex': async () => {
    const knex = require('knex')({ client: 'pg', connection: url });
    await knex.schema.createTable('words', (table) => {
      table.increments();
      table.string('word');
    });
    await knex.transaction((t) => t('words').insert([{ word: 'a' }, { word: 'b' }]));
    assert.deepEqual(await knex('words').where('word', 'like', 'b%').first(), { id: 2, word: 'b' });
    await knex.destroy();
  },
  'drizzle': async () => {
    const { eq } = require('drizzle-orm');
    const { integer, pgTable } = require('drizzle-orm/pg-core');
    const numbers = pgTable('numbers', { n: integer('n') });
    const database = require('drizzle-orm/node-postgres').drizzle(pool);
    await database.insert(numbers).values({ n: 7 });
    assert.deepEqual(await database.select().from(numbers).where(eq(numbers.n, 7)), [{ n: 7 }]);
  },
  'typeorm': async () => {
    const { DataSource, EntitySchema } = require('typeorm');
    const post = new EntitySchema({
      name: 'post',
      columns: { id: { type: Number, primary: true, generated: true }, tags: { type: 'simple-array' } },
    });
    const source = await new DataSource({ type: 'postgres', url, synchronize: true, entities: [post] }).initialize();
    await source.getRepository('post').save({ tags: ['a', 'b'] });
    assert.deepEqual(await source.getRepository('post').find(), [{ id: 1, tags: ['a', 'b'] }]);
    await source.destroy();
  },
  'sequelize': async () => {
    const { DataTypes, Sequelize } = require('sequelize');
    const sequelize = new Sequelize(url, { logging: false });
    const user = sequelize.define('user', { name: DataTypes.STRING });
    await sequelize.sync();
    await user.create({ name: 'a' });
    assert.equal(await user.count(), 1);
    await sequelize.close();
  },
  'mongoose, mysql2, amqplib and kafkajs are told that there is no server': async () => {
    const mongo = require('mongoose').connect('mongodb://mongo', { serverSelectionTimeoutMS: 1000 });
    await assert.rejects(mongo, /ENOTFOUND mongo/);
    await assert.rejects(require('mysql2/promise').createConnection({ host: 'mysql' }), /ENOTFOUND mysql/);
    await assert.rejects(require('amqplib').connect('amqp://rabbit'), /ENOTFOUND rabbit/);
    const { Kafka, logLevel } = require('kafkajs');
    const kafka = new Kafka({ brokers: ['kafka:9092'], logLevel: logLevel.NOTHING, retry: { retries: 1 } });
    await assert.rejects(kafka.producer().connect(), /ENOTFOUND kafka/);
  },
});

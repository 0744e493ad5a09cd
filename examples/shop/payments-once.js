// payments.js, mended: an order that was paid is not paid again.
import express from 'express';
import pg from 'pg';

const pool = new pg.Pool({
  host: 'db',
  user: 'postgres',
  password: 'secret',
  connectionTimeoutMillis: 2000,
  query_timeout: 2000,
});
pool.on('error', (error) => console.log(`idle connection: ${error.message}`));

async function pay({ order, customer, cents }) {
  const client = await pool.connect();
  let failure;
  try {
    await client.query('BEGIN');
    const { rowCount } = await client.query('INSERT INTO paid VALUES ($1) ON CONFLICT DO NOTHING', [order]);
    if (rowCount === 0) {
      await client.query('ROLLBACK');
      return;
    }
    await client.query('UPDATE accounts SET cents = cents - $1 WHERE owner = $2', [cents, customer]);
    await client.query('UPDATE accounts SET cents = cents + $1 WHERE owner = $2', [cents, 'shop']);
    await client.query('COMMIT');
  } catch (error) {
    failure = error;
    throw error;
  } finally {
    client.release(failure);
  }
}

const app = express();
app.use(express.json());
app.post('/payments', async (request, response) => {
  for (let attempt = 1; ; attempt++) {
    try {
      await pay(request.body);
      return response.json({ order: request.body.order, attempt });
    } catch (error) {
      console.log(`order ${request.body.order}, attempt ${attempt}: ${error.message}`);
      await new Promise((resolve) => {
        setTimeout(resolve, 500);
      });
    }
  }
});
app.get('/accounts/:owner', async (request, response) => {
  const { rows } = await pool.query('SELECT cents FROM accounts WHERE owner = $1', [request.params.owner]);
  response.json(rows[0]);
});
app.listen(8080, () => console.log('ready to take money'));

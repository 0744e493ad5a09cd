// The shop's front: takes an order, reserves the goods and lets them be paid.
import express from 'express';

const PRICE_CENTS = 100;

async function post(url, body) {
  const answer = await fetch(url, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify(body),
  });
  if (!answer.ok) throw new Error(`${url}: ${answer.status} ${await answer.text()}`);
  return answer.json();
}

const app = express();
app.use(express.json());
app.post('/orders', async (request, response) => {
  const { order, customer } = request.body;
  await post('http://stock:8080/reservations', { order });
  response.json(await post('http://payments:8080/payments', { order, customer, cents: PRICE_CENTS }));
});
app.listen(8080, () => console.log('the shop is open'));

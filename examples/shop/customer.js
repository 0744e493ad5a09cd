// Buys fifty things, one after the other, and compares what was charged with what was ordered.
const ORDERS = 50;

async function ask(url, body) {
  const answer = await fetch(
    url,
    body && { method: 'POST', headers: { 'content-type': 'application/json' }, body: JSON.stringify(body) },
  );
  if (!answer.ok) throw new Error(`${answer.status} ${answer.statusText}`);
  return answer.json();
}

/** What fails is tried again, as people do. */
async function surely(url, body) {
  for (;;) {
    try {
      return await ask(url, body);
    } catch (error) {
      console.log(`${url}: ${error.cause?.message ?? error.message}`);
      await new Promise((resolve) => {
        setTimeout(resolve, 1000);
      });
    }
  }
}

async function buy() {
  for (let order = 1; order <= ORDERS; order++) await surely('http://web:8080/orders', { order, customer: 'alice' });
  const { cents } = await surely('http://payments:8080/accounts/shop');
  console.log(`${ORDERS} orders at 100 cents, ${cents} cents charged`);
}

buy();

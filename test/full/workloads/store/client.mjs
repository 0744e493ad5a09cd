// The store's list as functions of a workload.
import { request } from 'node:http';

const ask = (method, body) =>
  new Promise((resolve, reject) => {
    request('http://store/items', { method }, async (response) => {
      let text = '';
      for await (const piece of response) text += piece;
      if (response.statusCode < 300) resolve(text);
      else reject(new Error(text));
    })
      .on('error', reject)
      .end(body);
  });

export const read = async () => JSON.parse(await ask('GET')).map(({ id }) => id);

export async function append({ value }) {
  process.stdout.write('a line without its end');
  // As an error event of a client library that nobody listens to.
  if (value === 7)
    setTimeout(() => {
      throw new Error('connection lost');
    });
  await ask('POST', String(value));
}

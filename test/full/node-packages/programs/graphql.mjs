// GraphQL by Apollo's server and by Yoga.
import assert from 'node:assert/strict';
import { createServer } from 'node:http';
import { setTimeout as asleep } from 'node:timers/promises';
import { ApolloServer } from '@apollo/server';
import { startStandaloneServer } from '@apollo/server/standalone';
import { createSchema, createYoga } from 'graphql-yoga';
import check from './check.cjs';

const typeDefs = 'type Query { twice(n: Int!): Int } type Subscription { tick: Int }';
const resolvers = {
  Query: { twice: (_root, { n }) => 2 * n },
  Subscription: {
    tick: {
      subscribe: async function* () {
        for (let tick = 0; tick < 3; tick++) {
          yield { tick };
          await asleep(1000);
        }
      },
    },
  },
};

async function asks(url) {
  const body = JSON.stringify({ query: 'query($n: Int!) { twice(n: $n) }', variables: { n: 2 } });
  const answer = await fetch(url, { method: 'POST', headers: { 'content-type': 'application/json' }, body });
  assert.deepEqual(await answer.json(), { data: { twice: 4 } });
}

check({
  '@apollo/server': async () => {
    const { url } = await startStandaloneServer(new ApolloServer({ typeDefs, resolvers }), { listen: { port: 4000 } });
    await asks(url);
  },
  'graphql-yoga with a subscription': async () => {
    createServer(createYoga({ schema: createSchema({ typeDefs, resolvers }) })).listen(4001);
    await asks('http://localhost:4001/graphql');
    const ticks = await fetch('http://localhost:4001/graphql?query=subscription{tick}', {
      headers: { accept: 'text/event-stream' },
    });
    assert.match(await ticks.text(), /"tick":2/);
  },
});

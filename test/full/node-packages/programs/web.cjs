// Web frameworks, what is hung into them, and packages that ask servers.
const assert = require('node:assert/strict');
const { readFileSync, statSync } = require('node:fs');
const express = require('express');
const check = require('./check.cjs');

function expressApp() {
  const passport = require('passport');
  const { Strategy } = require('passport-local');
  passport.use(new Strategy((name, word, done) => done(null, word === 'secret' && { name })));
  passport.serializeUser(({ name }, done) => done(null, name));
  passport.deserializeUser((name, done) => done(null, { name }));
  const app = express();
  app.use(
    require('helmet')(),
    require('cors')(),
    require('compression')(),
    require('cookie-parser')(),
    express.json(),
    require('morgan')('tiny'),
    require('express-rate-limit').rateLimit({ windowMs: 1000, limit: 50 }),
    require('express-session')({ secret: 'any', resave: false, saveUninitialized: false }),
    passport.session(),
  );
  app.post('/login', passport.authenticate('local'), (request, response) => response.json(request.user));
  app.get('/me', (request, response) => response.json(request.user));
  app.post('/file', require('multer')({ dest: '/tmp/files' }).single('file'), ({ file }, response) =>
    response.json({ name: file.originalname, size: readFileSync(file.path).length }),
  );
  app.use('/static', express.static(__dirname));
  return app;
}

const json = async (answer) => (await answer).json();

check({
  'express with passport, multer, compression, helmet, cors and morgan': async () => {
    const axios = require('axios').create({ baseURL: 'http://localhost:3000' });
    expressApp().listen(3000);
    const { data, headers } = await axios.post('/login', { username: 'a', password: 'secret' });
    assert.deepEqual(data, { name: 'a' });
    const [cookie] = headers['set-cookie'][0].split(';');
    assert.deepEqual((await axios.get('/me', { headers: { cookie } })).data, { name: 'a' });
    const form = new FormData();
    form.append('file', new Blob(['three']), 'a.txt');
    assert.deepEqual((await axios.post('/file', form)).data, { name: 'a.txt', size: 5 });
    assert.equal((await axios.get('/static/web.cjs')).data.length, statSync(__filename).size);
  },
  'fastify': async () => {
    const app = require('fastify')();
    const querystring = { type: 'object', properties: { n: { type: 'integer' } }, required: ['n'] };
    app.get('/', { schema: { querystring } }, async ({ query }) => query);
    await app.listen({ port: 3001, host: '0.0.0.0' });
    assert.deepEqual(await json(fetch('http://localhost:3001/?n=4')), { n: 4 });
    assert.equal((await fetch('http://localhost:3001/')).status, 400);
  },
  'koa, asked by got, node-fetch and undici': async () => {
    const app = new (require('koa'))();
    app.use((context) => {
      context.body = { at: context.path };
    });
    app.listen(3002);
    const url = 'http://localhost:3002/a';
    const { default: got } = await import('got');
    const { default: nodeFetch } = await import('node-fetch');
    const { body } = await require('undici').request(url);
    const answers = [await got(url).json(), await json(nodeFetch(url)), await body.json()];
    assert.deepEqual(answers, Array(3).fill({ at: '/a' }));
  },
  'hono with events sent by the server': async () => {
    const { streamSSE } = require('hono/streaming');
    const app = new (require('hono').Hono)().get('/', (context) =>
      streamSSE(context, async (stream) => {
        for (const data of ['1', '2']) {
          await stream.writeSSE({ data });
          await stream.sleep(1000);
        }
      }),
    );
    require('@hono/node-server').serve({ fetch: app.fetch, port: 3003 });
    assert.equal(await (await fetch('http://localhost:3003/')).text(), 'data: 1\n\ndata: 2\n\n');
  },
  'ws': async () => {
    const { WebSocket, WebSocketServer } = require('ws');
    new WebSocketServer({ port: 3004, perMessageDeflate: true }).on('connection', (socket) =>
      socket.on('message', (message) => socket.send(message)),
    );
    const socket = new WebSocket('ws://localhost:3004');
    socket.on('open', () => socket.send('x'.repeat(5000)));
    assert.equal(
      (
        await new Promise((done) => {
          socket.on('message', done);
        })
      ).length,
      5000,
    );
  },
  'supertest': async () => assert.equal((await require('supertest')(expressApp()).get('/me')).status, 200),
});

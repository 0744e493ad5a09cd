# Real Node.js with a native addon, in a cluster of workers, answers a client on another host.
hosts: 2
swarm: true
images: real
files:
  app/server.js: |
    const cluster = require('cluster');
    const addon = require('/opt/answer.node');
    if (cluster.isPrimary) for (const _ of [1, 2]) cluster.fork();
    else require('http').createServer((request, response) => {
      response.end(String(addon));
    }).listen(80);
  app/client.js: |
    const ask = () => new Promise((resolve) =>
      require('http').get('http://app/', (reply) => reply.on('data', resolve)));
    Promise.all(Array.from({ length: 20 }, ask))
      .then((all) => console.log(all.length, [...new Set(all.map(String))].join()));
steps:
  - host1: docker network create -d overlay --attachable net
  - fault: { loss: 5%, plane: data }
  - host1: cd /app && docker run -d --name app --network net -v $PWD:/app test/node node /app/server.js
  - wait: 5s
  - host2: cd /app && docker run --rm --network net -v $PWD:/app test/node node /app/client.js
    expect: { stdout: 20 42 }

// Hosted programs depend on the internals of the Node.js that runs them, which change from release to release.

import { startLab } from '@netreel/library';

const SERVER = "http.createServer((_, response) => response.end(child_process.execSync('hostname'))).listen(80)";
const CLIENT = "fetch('http://web').then((response) => response.text()).then((text) => console.log(text.trim()))";

it('runs a server and a client on this release of Node.js', async () => {
  await using lab = await startLab({ hosts: 1 });
  const host = lab.hosts[0]!;
  await host.run('docker network create net');
  await host.run(`docker run -d --name web --hostname shop --network net node:26 node -e "${SERVER}"`);
  expect(await host.run(`docker run --rm --network net node:26 node -e "${CLIENT}"`)).toBe('shop\n');
});

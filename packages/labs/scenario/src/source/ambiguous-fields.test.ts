import { ScenarioText } from './position.js';

const read = (text: string) => new ScenarioText('a.yaml', `hosts: [server, db1]\n${text}`);
const FILE = 'files: { a: "bind=${server.address}" }';
const PING = 'steps: [{ db1: "ping ${server.address}" }]';

it.each([
  FILE,
  `steps: [{ db1: "docker run -e 'URL=\${server.address}' app" }]`,
  `steps: [{ db1: "cat >a <<'END'\\n\${server.address}\\nEND" }]`,
  'steps: [{ workload: { body: "${server.address}" } }]',
  'vars: { settings: "a=${server.address}\\nb=${server.address}" }',
  `files: { a: "\${server.address}:\${server.port}" }\n${PING}`,
])('names the placeholder and its escape in %s', (text) => {
  expect(read(text).warnings()).toEqual([
    'a.yaml:2: ${server.address} is replaced by the address of the host server; '
      + 'to keep it for your program, write ${dollar}{server.address} with vars: { dollar: $ }',
  ]);
});

it('names the field of a mapping that has another use', () => {
  const source = read('vars: { net: { mtu: 1400 } }\nunderlay: ${net}\nfiles: { a: "mtu=${net.mtu}" }');
  expect(source.warnings()).toEqual([
    expect.stringContaining('${net.mtu} is replaced by a value from the variable net'),
  ]);
});

it.each([
  PING,
  `${FILE}\n${PING}`,
  `steps: [{ db1: "docker exec box sh -c 'ping \${server.address}'" }]`,
  'steps: [{ workload: { to: "http://${server.address}/" } }]',
  'files: { a: "peer=${db1.address} ${user.name}" }',
  'vars: { net: { mtu: 1400 } }\nfiles: { a: "mtu=${net.mtu}" }',
  'vars: { ip: "${server.address}" }\nfiles: { a: "${ip}:${server.port}" }',
])('is silent about %s', (text) => {
  expect(read(text).warnings()).toEqual([]);
});

it('the escape keeps the placeholder, without a warning', () => {
  const source = read('vars: { dollar: $ }\nfiles: { a: "${dollar}{server.address}" }');
  expect(source.value).toMatchObject({ files: { a: '${server.address}' } });
  expect(source.warnings()).toEqual([]);
});

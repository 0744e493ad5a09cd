import { ScenarioData } from '../source/scenario-data.js';
import { scenarioOf } from '../read.js';

const post = (keys: object): object => ({ requests: { http: 'POST /', ...keys } });

it.each([
  [post({ body: 'a', upload: { text: 'b' } }), 'give one of body, form, multipart and upload'],
  [post({ multipart: { f: { name: 'a' } } }), 'f: give one of file, text and base64'],
  [post({ multipart: [['f', { name: '$who', text: '' }]] }), 'no earlier request saves $who'],
  [{ stream: {} }, 'give one of websocket and events'],
  [{ stream: { events: '/', send: 'a' } }, 'only the server sends'],
  [{ stream: { events: '/', expect: '$who' } }, 'no earlier request saves $who'],
  [{ to: 'ws://a/', send: 'a' }, 'stream: { send: TEXT }'],
  [{ to: 'tcp://a:1', stream: {} }, 'stream belongs to HTTP'],
  [{ ...post({ headers: { Key: '$uuid' } }), 'read-back': true }, 'with $uuid or $id in its URL or body'],
  [{ ...post({ body: '$id' }), 'read-back': { requests: 'DELETE /' } }, 'expected requests that read'],
  [{ ...post({ body: '$id' }), 'read-back': { requests: '/$who' } }, 'no earlier request saves $who'],
  [{ 'to': 'ws://a/', 'describe-answers': true }, 'belongs to HTTP without a stream'],
  [{ test: 'e2e' }, 'to does not belong to a workload with test'],
  [{ test: 'e2e', from: 'router' }, 'tests run on a host'],
])('refuses a workload with %j', (keys, problem) => {
  const steps = [{ workload: { name: 'a', from: 'host1', to: 'http://a/', for: '1s', ...keys } }];
  expect(() => scenarioOf(new ScenarioData({ name: 'a', hosts: 1, steps }))).toThrow(problem);
});

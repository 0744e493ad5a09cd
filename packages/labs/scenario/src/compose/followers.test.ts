import { followersOf } from './followers.js';

const needs = (name: string, restart: boolean) => ({ depends_on: { [name]: { restart } } });

function followersOfDb(others: Record<string, object>): string[] {
  const services = Object.entries({ db: {}, ...others }).map(([name, settings]) => ({ name, settings }));
  return followersOf(services, 'db').map(
    ({ name, key, isRecreated }) => `${name} ${isRecreated ? 'recreated' : 'restarted'} for ${key}`,
  );
}

it.each([
  [{ links: ['db:database'], ...needs('db', true) }, ['web restarted for links']],
  [needs('db', true), ['web restarted for depends_on']],
  [{ network_mode: 'service:db', ...needs('db', true) }, ['web recreated for network_mode']],
  [{ pid: 'service:db', ...needs('db', false) }, ['web recreated for pid']],
  [{ links: ['db'], ...needs('db', false) }, []],
  [{ volumes_from: ['db'], ...needs('db', false) }, []],
])('a service with %j', (web, expected) => {
  expect(followersOfDb({ web })).toEqual(expected);
});

it('a new container has followers of its own, and a restart has none', () => {
  const others = { proxy: needs('web', true), web: needs('agent', true), agent: { network_mode: 'service:db' } };
  expect(followersOfDb(others)).toEqual(['agent recreated for network_mode', 'web restarted for depends_on']);
});

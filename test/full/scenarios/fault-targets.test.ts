// What the name in a fault stands for: a container, the tasks of a service, one slot, a service of Compose.

import { runEmbedded } from '@netreel/lab';
import { readScenario } from '@netreel/scenario';

const SET_UP = `hosts: 2
steps:
  - host1: docker service create --no-resolve-image --name web --replicas 2 nginx
  - host1: docker service create --no-resolve-image --name web2 nginx
`;

async function played(steps: string) {
  const scenario = readScenario('a.yaml', SET_UP + steps);
  const { results, caveats } = await runEmbedded(scenario, '', undefined, () => undefined);
  expect(results.flatMap(({ complaints }) => complaints)).toEqual([]);
  return { output: results.at(-1)!.stdout, missed: caveats.flatMap(({ subjects }) => subjects) };
}

it.each([
  ['web', 'web.1 web.2'],
  ['web.2', 'web.2'],
  ['web2', 'web2.1'],
])('kill: %s ends %s', async (name, ended) => {
  const { output, missed } = await played(`  - fault: { kill: ${name}, for: 1s }
  - wait: 20s
  - host1: docker service ps web web2 --filter desired-state=shutdown --format '{{.Name}}'\n`);
  expect([
    output
      .match(/web\S*/g)!
      .sort()
      .join(' '),
    missed,
  ]).toEqual([ended, []]);
});

it('freeze pauses every container of a Compose service, until the fault ends', async () => {
  const paused = 'host1: docker ps --filter status=paused --format {{.Names}} | sort | xargs';
  await played(`  - host1: docker run -d --name shop-db-1 -l com.docker.compose.service=db nginx
  - host1: docker run -d --name shop-db-2 -l com.docker.compose.service=db nginx
  - fault: { freeze: db, for: 5s }
  - ${paused}
    expect: { stdout: shop-db-1 shop-db-2 }
  - wait: 5s
  - host1: docker exec shop-db-1 true && docker exec shop-db-2 true\n`);
});

it('a name that nothing had while its fault held is a caveat', async () => {
  const { missed } = await played(`  - fault: { id: k, kill: web.3, for: 1s }
  - fault: { id: l, link-down: eth7, for: 1s }
  - fault: { id: d, delay: 1s, container: [late, never], network: nowhere }
  - host2: docker run -d --name late nginx\n`);
  expect(missed).toEqual(['container never of d', 'container web.3 of k', 'link eth7 of l', 'network nowhere of d']);
});

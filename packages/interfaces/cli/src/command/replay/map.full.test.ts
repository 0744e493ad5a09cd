// What is where, at one moment or as a page of all changes.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { HostMap } from '@netreel/views';
import { TestHome } from '../../testing.js';
import type { Scene } from '../../map/film.js';
import { FILM_STATE } from '../../map/film-state.js';
import { mapCommand } from './map.js';

const home = new TestHome('map');
afterAll(() => home.close());

const TEXT = `name: map
hosts: { host1: {}, host2: {} }
steps:
  - host1: docker run -d --name web -p 8080:80 -p 127.0.0.1:9000:9000/udp nginx
  - host1: docker run -dit --name side --network container:web busybox
  - host1: docker run -dit --name open --network host busybox
  - host1: docker run --name gone busybox sh -c 'exit 3'
  - host1: docker network create -d overlay --attachable ov
  - host2: docker run -dit --name far --network ov busybox
  - host2: docker pause far
  - { at: 10s, host1: docker rm -f web }
  - fault: { power-loss: host2 }
`;

let run: string;
beforeAll(async () => { run = await home.record(TEXT); });

const map = async (moment?: string): Promise<string> =>
  (await home.run((context) => mapCommand(context, run, moment, {}))).text;

it('draws each host with its networks, who is on them, and who is on none', async () => {
  expect(await map('9s')).toBe(`host1  192.168.65.11
├─ bridge  172.17.0.0/16  docker0
│     web  172.17.0.2       nginx  8080->80/tcp  127.0.0.1:9000->9000/udp
├─ docker_gwbridge  172.18.0.0/16
└─ no network of their own
      side  shares the network of web  busybox
      open  on the host's network  busybox
      gone  exited (3)  busybox

host2  192.168.65.12
├─ bridge  172.17.0.0/16  docker0
├─ ov  overlay  10.0.1.0/24  VNI 4097
│     far  10.0.1.2         busybox  paused
└─ docker_gwbridge  172.18.0.0/16
      far  172.18.0.3       busybox  paused
`);
});

it('is that of the end if no moment is given, with what is wrong then', async () => {
  const text = await map();
  expect(text).not.toContain(' web ');
  expect(text).toContain('✗ on host2: no power');
});

interface PageData {
  readonly hosts: readonly { readonly name: string; readonly node: number }[];
  readonly before: readonly unknown[];
  readonly scenes: readonly Scene[];
}

/** What the page's own script sees of a host. */
interface PlayedFilm {
  go(place: number): void;
  host(node: number): HostMap | undefined;
}

const Film = new Function(`${FILM_STATE} return Film;`)() as new (data: PageData) => PlayedFilm;

async function pageOf(of: string): Promise<PageData> {
  const file = join(home.folder, 'map.html');
  await home.run((context) => mapCommand(context, of, undefined, { html: file }));
  return JSON.parse(/id="data">(.*?)<\/script>/s.exec(readFileSync(file, 'utf8'))![1]!) as PageData;
}

/** Without what only the page needs. */
function plain(map: HostMap | undefined): unknown {
  return JSON.parse(JSON.stringify(map, (key, value: unknown) =>
    (['kind', 'isQuiet'].includes(key) || (key === 'network' && typeof value === 'number') ? undefined : value)));
}

it('has a page that shows every host at every change as it looked then, there and back', async () => {
  const data = await pageOf(run);
  expect(data.hosts.map(({ name }) => name)).toEqual(['host1', 'host2']);
  const film = new Film(data);
  const looks: unknown[] = [];
  for (const [place, { at }] of data.scenes.entries()) {
    film.go(place);
    const { text } = await home.run((context) => mapCommand(context, run, `${at}ns`, { json: true }));
    const then = data.hosts.flatMap(({ node }) => (film.host(node) === undefined ? [] : [plain(film.host(node))]));
    expect(then).toEqual((JSON.parse(text) as HostMap[]).slice(0, then.length));
    looks.push(then);
  }
  expect(looks.some((look, place) => JSON.stringify(look) === JSON.stringify(looks[place - 1]))).toBe(false);
  for (const place of [...looks.keys()].reverse()) {
    film.go(place);
    expect(data.hosts.flatMap(({ node }) => (film.host(node) === undefined ? [] : [plain(film.host(node))])))
      .toEqual(looks[place]);
  }
  const first = data.scenes.find(({ hosts }) => hosts.some(({ changes }) =>
    changes.some(([, item]) => item?.kind === 'network' && item.name === 'ov')));
  expect(first?.root).toContain('$ docker run -dit --name far --network ov busybox');
});

it('has a page that grows with what happens, not with what is there', async () => {
  const sizes: number[] = [];
  for (const count of [20, 40]) {
    const crowd = await home.record(`name: crowd\nhosts: 1\nsteps:\n  - each: { n: 1 to ${count} }\n` +
      '    do: [ { host1: "docker run -dit --name c${n} busybox" } ]\n');
    sizes.push(JSON.stringify((await pageOf(crowd)).scenes).length);
  }
  expect(sizes[1]! / sizes[0]!).toBeLessThan(2.1);
});

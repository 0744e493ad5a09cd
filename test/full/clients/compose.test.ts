// A compose file with three services, brought up and down by docker-compose against a host of a live lab.

import { spawn, spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { LiveService, pathsOf, testBed } from '@netreel/lab';

const FILE = `
version: "3.7"
services:
  web:
    image: nginx
    ports: ["8080:80"]
    networks:
      front: { aliases: [www] }
    depends_on: [app]
  app:
    image: busybox
    command: sh -c 'echo "$$GREETING" > /data/greeting; echo ready; httpd -f -p 8000 -h /data'
    env_file: app.env
    volumes: ["data:/data"]
    networks:
      front: {}
      back: { aliases: [application] }
  store:
    image: redis
    networks: [back]
networks: { front: {}, back: {} }
volumes: { data: {} }
`;

const present = spawnSync('docker-compose', ['version'], { stdio: 'ignore' }).status === 0;
if (!present) console.warn('there is no docker-compose here: its test is skipped');

(present ? describe : describe.skip)('docker-compose', () => {
  let home: string;
  let service: LiveService;

  beforeAll(async () => {
    home = mkdtempSync(join(tmpdir(), 'netreel-compose-'));
    writeFileSync(join(home, 'docker-compose.yml'), FILE);
    writeFileSync(join(home, 'app.env'), 'GREETING=hello from compose\n');
    service = await LiveService.start(pathsOf(home, {}), testBed(1), '', { mode: 'embedded', pace: 'max' },
      () => undefined);
  });
  afterAll(async () => {
    await service.down();
    rmSync(home, { recursive: true });
  });

  function compose(...words: string[]): Promise<{ readonly status: number | null; readonly stdout: string }> {
    return new Promise((resolve, reject) => {
      const child = spawn('docker-compose', ['--project-name', 'shop', ...words], { cwd: home,
        stdio: ['ignore', 'pipe', 'ignore'], env: { ...process.env, DOCKER_HOST: service.state.hosts['host1']! } });
      let stdout = '';
      child.stdout.on('data', (bytes) => { stdout += String(bytes); });
      child.once('error', reject);
      child.once('close', (status) => resolve({ status, stdout }));
    });
  }

  it('brings three services up on two networks', async () => {
    expect((await compose('up', '-d')).status).toBe(0);
    expect((await compose('ps', '--services', '--filter', 'status=running')).stdout.split('\n').sort())
      .toEqual(['', 'app', 'store', 'web']);
    expect((await compose('port', 'web', '80')).stdout).toBe('0.0.0.0:8080\n');
  });

  it('runs commands in them, which find each other by service, alias, environment and volume', async () => {
    expect((await compose('exec', '-T', 'web', 'wget', '-qO-', 'http://app:8000/greeting')).stdout)
      .toBe('hello from compose\n');
    expect((await compose('exec', '-T', 'store', 'wget', '-qO-', 'http://application:8000/greeting')).stdout)
      .toBe('hello from compose\n');
    expect((await compose('exec', '-T', 'app', 'wget', '-qO-', 'http://www')).stdout).toContain('Welcome to nginx!');
    expect((await compose('exec', '-T', 'web', 'ping', '-c', '1', 'store')).status).toBe(1);
    expect((await compose('logs', '--no-color', 'app')).stdout).toMatch(/app[_-]1 +\| ready/);
  });

  it('scales a service, and takes all of it down again', async () => {
    expect((await compose('up', '-d', '--scale', 'app=3')).status).toBe(0);
    expect((await compose('ps', '-q', 'app')).stdout.trim().split('\n')).toHaveLength(3);
    expect((await compose('down', '--volumes')).status).toBe(0);
    expect((await compose('ps', '-q')).stdout).toBe('');
  });
});

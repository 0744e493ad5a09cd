// A throw-away copy of the Compose project in the working folder, on the engine that was named.

import { execFile } from 'node:child_process';
import { promisify } from 'node:util';

export const serviceOf = ({ Config }) => Config.Labels['com.docker.compose.service'];

export class Project {
  name = `netreel-confirm-${process.pid}`;

  constructor(engine) {
    this.env = { ...process.env, DOCKER_HOST: engine, DOCKER_CONTEXT: '' };
  }

  async run(program, ...words) {
    const options = { env: this.env, timeout: 300_000, maxBuffer: 2 ** 26 };
    return (await promisify(execFile)(program, words.map(String), options)).stdout.trim();
  }

  docker(...words) {
    return this.run('docker', ...words);
  }

  compose(...words) {
    return this.run('docker-compose', '--project-name', this.name, ...words);
  }

  async containers() {
    const filter = `label=com.docker.compose.project=${this.name}`;
    const ids = await this.docker('ps', '--all', '--quiet', '--filter', filter);
    return JSON.parse(await this.docker('inspect', ...ids.split('\n')));
  }

  /** The copy is crashed and removed with its volumes, so it must share no data with the original. */
  async refuseSharedData() {
    const { services, volumes = {} } = JSON.parse(await this.compose('config', '--format', 'json'));
    const named = Object.values(volumes).filter((each) => each.driver_opts || !each.name.startsWith(this.name));
    const bound = Object.values(services).flatMap((service) => service.volumes ?? [])
      .filter((mount) => mount.type === 'bind' && !mount.read_only);
    const shared = [...named.map(({ name }) => name), ...bound.map(({ source }) => source)];
    if (shared.length > 0) throw new Error(`a copy of the project would write to ${shared.join(', ')}`);
  }
}

// netreel up --on: places a live lab on a worker, and prints the environment that reaches it.

import { join } from 'node:path';
import { writeUserFile, makeFolder } from '@netreel/errors';
import { shellWord } from '@netreel/text';
import { placeLab } from '@netreel/queue';
import { checkName } from '@netreel/runtime';
import type { Scenario } from '@netreel/world';
import { privateCredentials } from '@netreel/scenario';
import { ReportRedaction } from '@netreel/share';
import { mustKeepSecrets, submitOptions } from '@netreel/requests';
import { columns } from '@netreel/reports';
import type { CommandContext } from '../context.js';
import { interruption } from '../signals.js';
import type { UpOptions } from './up.js';

const DEFAULT_LIFETIME_MS = 3_600_000;

/** Each side makes its own key, so that only certificates pass through Redis. */
export async function upOnWorker(
  context: CommandContext,
  scenario: Scenario,
  text: string,
  options: UpOptions,
): Promise<void> {
  const { mode, pace, swarm = false } = options;
  mustKeepSecrets(new ReportRedaction(scenario), options);
  const client = privateCredentials('client');
  const lab = await placeLab(submitOptions(context, options, interruption()), {
    kind: 'lab',
    text,
    name: scenario.name,
    lab: scenario.lab,
    playsSteps: scenario.steps.length + (scenario.meanwhile?.length ?? 0) > 0,
    options: {
      mode,
      pace,
      swarm,
      ...(options.maxHistory === undefined ? {} : { historyBytesMax: options.maxHistory }),
    },
    lifetimeMs: options.for ?? DEFAULT_LIFETIME_MS,
    clientAuthority: client.authority,
  });
  checkName('run', lab.run);
  const folder = join(context.paths.home, 'remote', lab.run);
  const exports = Object.entries({
    DOCKER_HOST: Object.values(lab.hosts)[0]!,
    DOCKER_TLS_VERIFY: '1',
    DOCKER_CERT_PATH: folder,
    DOCKER_BUILDKIT: '0',
    NETREEL_URL: lab.console,
  })
    .map(([name, value]) => `export ${name}=${shellWord(value)}\n`)
    .join('');
  makeFolder(folder, 0o700);
  const files = {
    'ca.pem': lab.serverAuthority,
    'cert.pem': client.certificate,
    'key.pem': client.key,
    'env': exports,
  };
  for (const [name, content] of Object.entries(files)) writeUserFile(join(folder, name), content, { mode: 0o600 });
  context.err(
    `${lab.run} is up on ${lab.worker} until ${lab.endsAt}\n${columns(
      [
        ...Object.entries(lab.hosts),
        ['console', lab.console],
        ['store', lab.store],
        ['other shells', `. ${shellWord(join(folder, 'env'))}`],
      ].map((row) => ['', ...row]),
    )}`,
  );
  context.out(exports);
}

// A real S3 server on the loopback: SeaweedFS, if its program `weed` is installed.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { rmSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { freePort } from '@netreel/outside';
import { ROOT } from '../../support/command.js';
import { until } from '../../support/until.js';

const PARTS = ['s3', 'master', 'volume', 'filer'];
const credentials = { accessKeyId: 'test', secretAccessKey: 'test-secret' };

export const S3_ENVIRONMENT = {
  AWS_ACCESS_KEY_ID: credentials.accessKeyId,
  AWS_PROFILE: '',
  AWS_SESSION_TOKEN: '',
  AWS_SECRET_ACCESS_KEY: credentials.secretAccessKey,
  AWS_EC2_METADATA_DISABLED: 'true',
};

/** The server has the bucket `netreel`. */
export async function startS3(folder: string): Promise<{ readonly endpoint: string; stop(): Promise<void> }> {
  const config = join(folder, 's3.json');
  writeFileSync(
    config,
    JSON.stringify({
      identities: [
        {
          name: 'test',
          actions: ['Admin', 'Read', 'Write', 'List'],
          credentials: [{ accessKey: credentials.accessKeyId, secretKey: credentials.secretAccessKey }],
        },
      ],
    }),
  );
  const free = new Set<number>();
  while (free.size < 8) free.add(await freePort('tcp'));
  const ports = [...free];
  const flags = PARTS.flatMap((part, index) => [
    `-${part}.port=${ports[2 * index]}`,
    `-${part}.port.grpc=${ports[2 * index + 1]}`,
  ]);
  const server = spawn(
    'weed',
    [
      `-logdir=${folder}`,
      'server',
      `-dir=${folder}`,
      '-ip=127.0.0.1',
      '-ip.bind=127.0.0.1',
      '-s3',
      `-s3.config=${config}`,
      ...flags,
      '-master.volumeSizeLimitMB=64',
      '-volume.max=30',
      `-filer.localSocket=${folder}/f`,
      `-s3.localSocket=${folder}/s`,
      '-s3.port.iceberg=0',
      '-master.telemetry=false',
    ],
    { cwd: folder, stdio: 'ignore' },
  );
  const ended = once(server, 'exit');
  const endpoint = `http://127.0.0.1:${ports[0]}`;
  const { S3 } = createRequire(join(ROOT, 'packages/labs/run-store/package.json'))('@aws-sdk/client-s3');
  process.env['AWS_SDK_JS_NODE_VERSION_SUPPORT_WARNING_DISABLED'] = 'true';
  const client = new S3({ endpoint, credentials, region: 'us-east-1', forcePathStyle: true });
  await until(() => server.exitCode !== null || client.createBucket({ Bucket: 'netreel' }).then(Boolean, () => false));
  client.destroy();
  expect(server.exitCode).toBeNull();
  return {
    endpoint,
    stop: async () => {
      server.kill('SIGKILL');
      await ended;
      // No option moves these sockets.
      for (const [index, part] of PARTS.entries()) {
        rmSync(`/tmp/seaweedfs-${part}-grpc-${ports[2 * index + 1]}.sock`, { force: true });
      }
    },
  };
}

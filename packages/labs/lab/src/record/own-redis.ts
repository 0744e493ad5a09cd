// Starts a Redis on the project's data. Few commands need one, so they load this file on demand.

import { newPassword, startServer } from '@netreel/runtime';
import type { Paths } from '../paths.js';

export const startOwnRedis = (paths: Paths): ReturnType<typeof startServer> =>
  startServer('redis', { dataDir: paths.redis, password: newPassword() });

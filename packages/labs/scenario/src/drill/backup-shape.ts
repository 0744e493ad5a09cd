// The scenario key `drill.backup`.

import { z } from 'zod';

const line = z.string().trim().min(1, 'expected a shell line, such as ./backup.sh');
const place = z
  .string()
  .min(1, 'expected a path or the name of a volume')
  .refine((path) => !/[*?[$]/.test(path), 'expected a path without patterns or variables; name the folder');

export const backupShape = z.strictObject({
  save: line.describe("The shell line that makes a backup, on the host and in the project's folder"),
  restore: line.describe('The shell line that restores it on a new host'),
  keep: place
    .transform((one) => [one])
    .or(z.array(place).min(1, 'expected the paths or volumes that hold the backup'))
    .describe('The paths on the host, and the volumes, that are copied elsewhere'),
});

export type Backup = z.output<typeof backupShape>;

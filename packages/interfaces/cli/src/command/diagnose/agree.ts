// netreel agree: whether the hosts of a real swarm know the same about each other.

import { type ConnectionOptions, agreementLines, agreementMetrics, checkAgreement, withEngines } from '@netreel/clone';
import { EXIT } from '@netreel/errors';
import type { CommandContext } from '../context.js';

export interface AgreeOptions extends ConnectionOptions {
  /** In milliseconds. */
  readonly settle?: number;
  readonly json?: boolean;
  readonly prometheus?: boolean;
}

export async function agreeCommand(
  context: CommandContext,
  urls: readonly string[],
  options: AgreeOptions,
): Promise<void> {
  const result = await withEngines(urls, options, (engines) => checkAgreement(engines, options.settle ?? 10_000));
  const lines =
    options.json === true
      ? [JSON.stringify(result)]
      : options.prometheus === true
        ? agreementMetrics(result, Date.now())
        : agreementLines(result);
  context.out(`${lines.join('\n')}\n`);
  context.exit(result.agree ? EXIT.held : result.findings.length > 0 ? EXIT.failed : EXIT.unreachable);
}

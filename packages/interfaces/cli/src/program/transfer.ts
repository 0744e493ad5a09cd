// Commands that write and read files beside a lab, and what shells complete.

import { Command, Option } from 'commander';
import type { IssueOptions } from '../command/experiment/ca.js';
import type { CommandContext } from '../command/context.js';
import type { ExportChoice, ExportForms } from '../command/replay/transfer.js';
import type { JournalChoice } from '@netreel/lab';
import { date, redis } from './arguments.js';
import { onRecordingBuild, trust, withBuild } from './recording-build.js';
import { addCommand } from './traits.js';

export function addTransfer(program: Command, context: CommandContext): void {
  addCommand(program, 'export', 'replay', { finishes: true, inDocker: true, secrets: 'on-request' })
    .argument('<run>')
    .description('write a recorded run to a file')
    .addOption(redis())
    .option('--reel <file>', 'the whole run as one portable archive')
    .option('--pcapng <file>', 'a packet capture of the underlay, for Wireshark')
    .option('--json <file>', 'one JSON object per record')
    .option('--perfetto <file>', 'a trace for ui.perfetto.dev and chrome://tracing')
    .option('--otlp <file>', 'the calls between services as OpenTelemetry spans, in the JSON of OTLP')
    .option('--scenario <file>', 'a scenario that repeats the run, with its checks')
    .option('--elle <file>', 'the history of a workload with operations, as JSON for elle-cli')
    .option('--workload <name>', 'with --elle: which workload, if the run has several')
    .option('--without-payload', 'omit the payload of packets and keep their headers')
    .option('--without-secrets', 'mask secret files, passwords and tokens; omits payloads')
    .addOption(new Option('--with-secrets', 'keep them, which no export does unasked').conflicts('withoutSecrets'))
    .option('--device <name...>', 'with --pcapng: frames at these devices, such as host1/docker0, host1/*box or all')
    .option('--from <moment>', 'start at this virtual time')
    .option('--to <moment>', 'stop at this virtual time')
    .addOption(withBuild()).addOption(trust())
    .action(onRecordingBuild(context, async (run: string, options: JournalChoice & ExportForms & ExportChoice) =>
      (await import('../command/replay/transfer.js')).exportCommand(context, run, options)));
  addCommand(program, 'import', 'replay', { runs: 'writes', finishes: true })
    .argument('<file>', 'a .reel file')
    .description('add an exported run to the recorded runs')
    .action(async (file: string) => (await import('../command/replay/transfer.js')).importCommand(context, file));
  const ca = addCommand(program, 'ca', 'experiment', { secrets: 'none' })
    .description('print the CA certificate that images in labs trust')
    .option('-o, --out <file>', 'write it to this file')
    .action(async (options: { out?: string }) =>
      (await import('../command/experiment/ca.js')).caCommand(context, options));
  ca.command('issue').argument('<name...>', 'DNS names or addresses, such as web.shop, *.shop or 10.0.1.2')
    .description('issue a certificate as NAME.crt and NAME.key; the same names give the same files')
    .option('-o, --out <folder>', 'write the files to this folder')
    .option('--from <date>', 'start of validity, such as 2024-01-01 or 2024-01-01T00:10Z', date)
    .option('--until <date>', 'end of validity', date)
    .action(async (names: string[], options: IssueOptions) =>
      (await import('../command/experiment/ca.js')).issueCommand(context, names, options));
  addCommand(program, 'completion', 'other', { runs: 'none', secrets: 'none' })
    .addArgument(program.createArgument('<shell>').choices(['bash', 'zsh', 'fish']))
    .description('print a shell completion script')
    .action(async (shell: 'bash' | 'zsh' | 'fish') =>
      context.out((await import('../command/completion.js')).completionScript(program, shell)));
}

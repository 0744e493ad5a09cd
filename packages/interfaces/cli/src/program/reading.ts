// Commands that look at recorded runs.

import { Command, Option } from 'commander';
import type { CommandContext } from '../command/context.js';
import type { ConsoleCommandOptions } from '../command/replay/console.js';
import type { DebugOptions } from '../command/replay/debug.js';
import type { MapOptions } from '../command/replay/map.js';
import type { PruneOptions, RemoveOptions } from '../command/replay/prune.js';
import type { ReachOptions } from '../command/diagnose/reach.js';
import type { ReplayOptions } from '../command/replay/replay.js';
import type { ServeOptions } from '../command/replay/serve.js';
import type { StraceOptions } from '../command/replay/strace.js';
import type { TraceOptions } from '../command/diagnose/trace.js';
import type { WhyOptions } from '../command/replay/why.js';
import type { WhyLostOptions } from '../command/diagnose/why-lost.js';
import { ageMs, factor, inspectorPort, redis, seed } from './arguments.js';
import { output } from './outputs.js';
import { askingForTrust, onRecordingBuild, trust, withBuild } from './recording-build.js';
import { withLogs, withServerOptions } from './real-engines.js';
import { addCommand } from './traits.js';

export function addReading(program: Command, context: CommandContext, behind: readonly string[]): void {
  addHousekeeping(program, context);
  addCommand(program, 'events', 'replay', { secrets: 'on-request' })
    .argument('<run>')
    .description('print the records of a run, one per line')
    .addOption(redis())
    .option('--json', 'print one JSON object per line')
    .option('--node <name>', 'only records of this node')
    .option('--type <record>', 'only records of this type, such as FdbLearned')
    .option('--from <moment>', 'start at this virtual time')
    .option('--to <moment>', 'stop at this virtual time')
    .addOption(new Option('--measure <yaml>', "print a measure instead, as in 'p99: { workload: puts, take: p99 }'")
      .argParser((text, before: string | undefined) => `${before ?? ''}${text}\n`)
      .conflicts(['node', 'type', 'from', 'to']))
    .addOption(output('--series-csv <file>', 'write a row for each value of the series of --measure, or of the run',
      'seriesCsv')
      .conflicts(['node', 'type', 'from', 'to']))
    .addOption(trust())
    .action(async (run: string, options) => ((options.measure ?? options.seriesCsv) === undefined
      ? (await import('../command/replay/events.js')).eventsCommand(context, run, options)
      : (await import('../command/replay/measure.js')).measureCommand(context, run, options)));
  addCommand(program, 'at', 'replay', { wraps: true, secrets: 'on-request' })
    .argument('<run>').argument('<moment>', 'virtual time (12.5s), time of day (14:03), or end')
    .usage('<run> <moment> [--host <name>] [--redis [url]] -- docker …')
    .description('run a read-only docker or shell command against a recorded moment')
    .addOption(redis())
    .option('--host <name>', 'host to query (default: the first)')
    .action(async (run: string, moment: string, options) =>
      (await import('../command/replay/at.js')).atCommand(context, run, moment, behind, options));
  addCommand(program, 'map', 'replay', { secrets: 'on-request' })
    .argument('[run]', 'a recorded run', 'last')
    .argument('[moment]', 'virtual time, such as 12.5s (default: the end)')
    .description('show hosts, networks, containers and their addresses')
    .addOption(redis())
    .addOption(output('--html <file>', 'write a page that steps through the run, change by change', 'page'))
    .option('--json', 'print one JSON object')
    .action(async (run: string, moment: string | undefined, options: MapOptions) =>
      (await import('../command/replay/map.js')).mapCommand(context, run, moment, options));
  addReach(program, context);
  addCommand(program, 'console', 'replay', { inDocker: true, secrets: 'on-request' })
    .argument('[run]', 'a recorded run, or a scenario file to run first (default: the live lab, else the newest run)')
    .description('serve the browser console for a live lab or a recorded run, until Ctrl-C')
    .option('--port <port>', 'port on 127.0.0.1 (default: any free one)', seed)
    .option('--listen <[address:]port>', 'listen on this address instead')
    .option('--tls <folder>', 'folder with ca.pem, cert.pem and key.pem; required to listen beyond loopback')
    .option('--name <name>', 'select the lab that was started with this name')
    .addOption(redis())
    .addOption(withBuild()).addOption(trust())
    .action(onRecordingBuild(context, async (run: string | undefined, options: ConsoleCommandOptions) =>
      (await import('../command/replay/console.js')).consoleCommand(context, run, options)));
  addCommand(program, 'serve', 'replay', { runs: 'writes', finishes: true, secrets: 'none' })
    .argument('[run]')
    .description('serve Docker sockets of a recorded moment: eval "$(netreel serve last --at 12.5s --detach)"')
    .option('--at <moment>', 'virtual time, such as 12.5s, or end; a later call moves the running sockets')
    .option('--host <name>', 'host that the printed environment selects (default: the first)')
    .option('-d, --detach', 'run in the background; return when the sockets answer')
    .option('--end', 'stop the running sockets')
    .addOption(redis())
    .action(async (run: string | undefined, options: ServeOptions) =>
      (await import('../command/replay/serve.js')).serveCommand(context, run, options));
  addStories(program, context);
}

function addHousekeeping(program: Command, context: CommandContext): void {
  addCommand(program, 'ls', 'replay', { onStore: true, secrets: 'none' })
    .description('list recorded runs, oldest first')
    .addOption(redis())
    .option('--json', 'print JSON')
    .action(async (options) => (await import('../command/replay/ls.js')).listCommand(context, options));
  addCommand(program, 'rm', 'replay', { onStore: true, secrets: 'none' })
    .argument('<run...>')
    .description('delete recorded runs; deletes none if one of them does not exist')
    .addOption(new Option('--redis <url>', 'delete from this Redis server').conflicts('store'))
    .option('--force', 'with --redis: also delete a live lab that is not down')
    .action(async (runs: string[], options: RemoveOptions) =>
      (await import('../command/replay/prune.js')).removeCommand(context, runs, options));
  addCommand(program, 'prune', 'replay', { onStore: true, secrets: 'none' })
    .description('delete old runs (default: older than 7d and not among the newest 20) and builds that no run needs')
    .option('--older-than <age>', 'delete only runs older than this, such as 7d or 12h', ageMs)
    .option('--keep <number>', 'keep this many of the newest runs', seed)
    .option('--dry-run', 'list the runs without deleting them')
    .action(async (options: PruneOptions) =>
      (await import('../command/replay/prune.js')).pruneCommand(context, options));
}

function addReach(program: Command, context: CommandContext): void {
  withServerOptions(addCommand(program, 'trace', 'diagnose'))
    .argument('[from]', 'a container, a service, a host, neighbour or outside (default: check all known connections)')
    .argument('[target]', 'such as db:5432, [fd00::2]:53/udp, a URL, or a name alone for a ping')
    .description('say why a connection fails, and what fixes it')
    .addOption(withLogs())
    .addOption(new Option('--no-logs', 'read no logs, which --server otherwise does').conflicts('withLogs'))
    .option('--probe', 'also try it once on the real server: lookup, handshake, and a GET for a URL')
    .option('--run <run>', 'a recorded run (default: the live lab, or else the last run)')
    .option('--at <moment>', 'a moment, such as 12.5s (default: the end)')
    .option('--all', 'list every connection')
    .option('--json', 'print one JSON object')
    .addOption(redis()).addOption(trust())
    .action(async (from: string | undefined, target: string | undefined, options: TraceOptions) =>
      (await import('../command/diagnose/trace.js')).traceCommand(context, from, target, options));
  const reach = withServerOptions(addCommand(program, 'reach', 'diagnose', { inDocker: true }))
    .argument('[run]', 'a recorded run', 'last')
    .argument('[other]', 'a moment, such as 12.5s (default: the end), or a second run to compare with')
    .description('show who reaches which listening port, and the rule or route that decides')
    .option('--run <run>', 'the same as the first argument')
    .option('--from <name...>', 'only these senders: containers, services, hosts, neighbour or outside')
    .option('--to <name...>', 'only the ports of these containers, services or hosts')
    .option('--port <port>', 'only this port, such as 5432 or 53/udp')
    .option('--all', 'list closed ports too')
    .option('--at <moment>', 'the moment at which two runs are compared (default: the end of each)')
    .option('--json', 'print one JSON object')
    .addOption(redis()).addOption(withBuild()).addOption(trust())
    .action(onRecordingBuild(context, async (run: string, other: string | undefined, options: ReachOptions) =>
      (await import('../command/diagnose/reach.js')).reachCommand(context, run, other, options)));
  // The hooks of --store and --in-docker come later, and look for the run among the arguments.
  program.hook('preAction', () => {
    const { run } = reach.opts<{ readonly run?: string }>();
    if (run === undefined) return;
    if (reach.args.unshift(run) > 2) reach.error('error: --run replaces the first argument');
    reach.processedArgs = [run, reach.args[1]];
  });
}

/** What happened, and why. */
function addStories(program: Command, context: CommandContext): void {
  addCommand(program, 'log', 'replay', { secrets: 'on-request' })
    .alias('replay').argument('<run>')
    .description('print the timeline of a run, also while it is being recorded')
    .addOption(redis())
    .option('--from <moment>', 'start at this virtual time')
    .option('--to <moment>', 'stop at this virtual time')
    .option('--speed <factor>', 'virtual seconds per second (default: as fast as possible)', factor)
    .option('--follow', 'keep printing until the run ends')
    .option('--host <name...>', 'only these nodes')
    .option('--kind <kind...>', 'only these kinds, such as container, link, neighbour, fault, frame or all')
    .action(async (run: string, options: ReplayOptions) =>
      (await import('../command/replay/replay.js')).replayCommand(context, run, options));
  addCommand(program, 'tail', 'replay', { secrets: 'on-request' })
    .argument('<run>')
    .description('stream every record of a run as it is recorded, one JSON object per line')
    .addOption(redis())
    .action(async (run: string, options) =>
      (await import('../command/replay/replay.js')).tailCommand(context, run, options));
  addWhy(program, context);
  addCommand(program, 'why-lost', 'diagnose', { inDocker: true, secrets: 'on-request' })
    .argument('<run>').argument('[packet...]', 'a filter, such as icmp and host 10.0.1.2')
    .description('explain lost packets and failed name lookups, flow by flow')
    .addOption(redis())
    .option('--from <moment>', 'start at this virtual time')
    .option('--to <moment>', 'stop at this virtual time')
    .option('--host <name...>', 'only packets that passed these nodes')
    .option('--most <number>', 'maximum number of flows to show, or of packets in JSON', seed)
    .option('--all', 'also list harmless losses, such as IPv6 multicasts on links without IPv6')
    .option('--json', 'print JSON')
    .addOption(withBuild()).addOption(trust())
    .action(onRecordingBuild(context, async (run: string, packet: string[], options: WhyLostOptions) =>
      (await import('../command/diagnose/why-lost.js')).whyLostCommand(context, run, packet, options)));
  addCommand(program, 'strace', 'replay', { inDocker: true, secrets: 'on-request' })
    .argument('<run>')
    .argument('<container>', 'a container or a service, such as db or host1/db')
    .description("print the system calls of a container's real programs")
    .addOption(redis())
    .option('--from <moment>', 'start at this virtual time')
    .option('--to <moment>', 'stop at this virtual time')
    .option('--json', 'print one line of JSON for each call')
    .addOption(withBuild()).addOption(trust())
    .action(onRecordingBuild(context, async (run: string, container: string, options: StraceOptions) =>
      (await import('../command/replay/strace.js')).straceCommand(context, run, container, options)));
  addCommand(program, 'debug', 'replay', { inDocker: 'needs-network', secrets: 'on-request' })
    .argument('<run>')
    .description('open a moment of a recorded run in a debugger')
    .addHelpText('after', '\nA real image gets cores for gdb. A breakpoint in Node.js pauses the lab.')
    .addOption(redis())
    .option('--program <container>', 'container or service to debug (default: the only one that can be debugged)')
    .option('--at <moment>', 'stop at this time (default for Node.js: program start)')
    .option('--error', 'go to the first crash or uncaught error')
    .option('--files <folder>', 'current location of the shared folder, if it has moved')
    .option('--port <number>', 'port for the debugger (default: 9229 if it is free)', inspectorPort)
    .addOption(withBuild()).addOption(trust())
    .action(onRecordingBuild(context, async (run: string, options: DebugOptions) =>
      (await import('../command/replay/debug.js')).debugCommand(context, run, options)));
  addCommand(program, 'diff', 'replay', { secrets: 'on-request' })
    .argument('<run>').argument('<run>')
    .description('show where two recorded runs diverge, and what came out differently')
    .addOption(redis())
    .action(async (first: string, second: string, options) =>
      (await import('../command/replay/diff.js')).diffCommand(context, first, second, options));
}

function addWhy(program: Command, context: CommandContext): void {
  addCommand(program, 'why', 'replay', { inDocker: true, secrets: 'on-request' })
    .argument('<run>').argument('[event]', 'node and sequence number, such as host1/123')
    .description("prove what a run's failed checks need, or show the chain of causes of a record")
    .addOption(redis())
    .option('--json', 'print JSON')
    .addOption(trust())
    .action(askingForTrust(async (run: string, event: string | undefined, options: WhyOptions) => (event === undefined
      ? (await import('../command/replay/why-failed.js')).whyFailedCommand(context, run, options)
      : (await import('../command/replay/why.js')).whyCommand(context, run, event, options))));
}

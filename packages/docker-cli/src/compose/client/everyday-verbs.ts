// The verbs of `docker compose` that show a project or run a command in it.

import type { Json } from '@netreel/sim';
import { stringify } from 'yaml';
import { atLeast, none } from '../../command.js';
import { startAndStay } from '../../container/attach.js';
import { containerExec } from '../../container/exec.js';
import { containerListing } from '../../container/list.js';
import { command } from '../../daemon.js';
import { flagTable } from '../../flags/declare.js';
import type { Flags } from '../../flags/flags.js';
import { dig, textOf } from '../../json.js';
import { refuse } from '../../refusal.js';
import type { Conversation } from '../../step.js';
import { column, type Listing, readFormat, writeListing } from '../../table/listing.js';
import { momentQuery } from '../../table/moment.js';
import { pairs } from '../fields.js';
import { imageOf, type Named, type Service } from '../project/model.js';
import { commandWords } from '../project/command-words.js';
import { writtenProject } from '../project/written.js';
import { withDependencies } from '../project/start-order.js';
import { createContainer, createServices, labelsOf, prepare } from './create.js';
import { beginLogs } from './logs.js';
import { type ComposeSession, LABEL, type Member, option } from './session.js';
import { awaitServices, startServices } from './start.js';
import type { Verb } from './verb.js';

const PS_TABLE = '{{.Name}}\t{{.Image}}\t{{.Command}}\t{{.Service}}\t{{.RunningFor}}\t{{.Status}}\t{{.Ports}}';

const PROCESS_FLAGS = `
  -d, --detach           Run the command in the background
  -e, --env list         Set environment variables
  -i, --interactive      Keep standard input open (default true)
  -T, --no-tty           Allocate no terminal
  -u, --user string      Run the command as this user
  -w, --workdir string   Working directory of the command`;

function* ps(session: ComposeSession, flags: Flags, words: readonly string[]): Conversation<number> {
  const { context, output } = session;
  const names = session.services(words);
  const states = flags.changed('status') ? flags.list('status') : ['running', 'restarting', 'paused'];
  const members = (yield* session.members()).filter(({ service, summary }) => (words.length === 0 || names.includes(service))
    && ((flags.bool('all') && !flags.changed('status')) || states.includes(textOf(dig(summary, 'State')))));
  if (flags.bool('quiet') || flags.bool('services')) {
    for (const line of new Set(members.map(({ id, service }) => (flags.bool('quiet') ? id : service)))) output.line(line);
    return 0;
  }
  const plain = containerListing({ now: context.now, whole: false });
  const listing: Listing<Member> = { type: plain.type,
    titles: new Map([...plain.titles, ...['Name', 'Service', 'Project', 'Health'].map((key) => [key, key.toUpperCase()] as const)]),
    columns: ({ name, service, summary }) => new Map([...plain.columns(summary), ['Name', column(() => name)],
      ['Service', column(() => service)], ['Project', column(() => session.project.name)],
      ['Health', column(() => /\((?:health: )?(\w*healthy|starting)\)/.exec(textOf(dig(summary, 'Status')))?.[1] ?? '')]]) };
  writeListing(output, listing, readFormat(flags.text('format'), PS_TABLE), members);
  return 0;
}

function* logs(session: ComposeSession, flags: Flags, words: readonly string[]): Conversation<number> {
  const members = yield* session.membersOf(yield* session.here(session.services(words), words));
  const moments = ['since', 'until'].filter((name) => flags.changed(name)).map((name) =>
    [name, momentQuery(flags.text(name), session.context.now) ?? refuse(`invalid value for "${name}"`)]);
  yield* yield* beginLogs(session, members, { tail: flags.text('tail'), ...Object.fromEntries(moments),
    ...(flags.bool('follow') ? { follow: '1' } : {}), ...(flags.bool('timestamps') ? { timestamps: '1' } : {}) },
  !flags.bool('no-log-prefix'));
  return 0;
}

/** Compose allocates a terminal where it has one itself. */
const wantsTerminal = ({ context }: ComposeSession, flags: Flags): boolean => !flags.bool('no-tty')
  && !flags.bool('detach') && context.terminal === true && context.outputTerminal !== false;

/** The variables of `-e`; a name alone takes the client's value. */
const variablesOf = ({ context }: ComposeSession, flags: Flags): Named<string | null> =>
  Object.fromEntries(Object.entries(pairs([...flags.list('env')], null))
    .map(([name, value]) => [name, value as string | null ?? context.env?.get(name) ?? null]));

function* exec(session: ComposeSession, flags: Flags, [name = '', ...line]: readonly string[]): Conversation<number> {
  const running = (yield* session.membersOf(yield* session.here(session.services([name]), [name])))
    .filter(({ summary }) => dig(summary, 'State') === 'running').sort((a, b) => a.number - b.number);
  const member = running.find(({ number }) => !flags.changed('index') || number === flags.integer('index'))
    ?? refuse(`service "${name}" is not running${flags.changed('index') ? ` container #${flags.text('index')}` : ''}`);
  return yield* session.docker(containerExec, [...Object.entries({ env: variablesOf(session, flags),
    tty: wantsTerminal(session, flags), ...Object.fromEntries(['detach', 'interactive', 'privileged', 'user', 'workdir']
      .map((key) => [key, flags.text(key)])) }).flatMap(([key, value]) => option(key, value)), member.id, ...line],
  session.output);
}

/** Starts what a one-off container of a service needs, as far as that belongs on this engine. */
function* startDependencies(session: ComposeSession, name: string, alone: boolean): Conversation<void> {
  const { project } = session;
  const others = alone ? [] : yield* session.here(withDependencies(project, [name]).filter((each) => each !== name), []);
  yield* createServices(session, others, { rebuilds: false, recreates: 'changed' });
  yield* startServices(session, others);
  for (const [other, { condition, required }] of Object.entries(project.services[name]!.depends_on ?? {})) {
    if (others.includes(other) && condition !== 'service_started') {
      yield* awaitServices(session, [other], condition, { limitNs: Infinity, required });
    }
  }
}

function* run(session: ComposeSession, flags: Flags, [name = '', ...line]: readonly string[]): Conversation<number> {
  const { project, output } = session;
  yield* startDependencies(session, name, flags.bool('no-deps'));
  const image = yield* prepare(session, name, flags.bool('build'));
  const { restart: _restart, deploy, ...given } = project.services[name]!;
  const [tty, isDetached] = [wantsTerminal(session, flags), flags.bool('detach')];
  const service: Service = { ...given, deploy: { ...(deploy?.resources && { resources: deploy.resources }) }, tty,
    stdin_open: flags.bool('interactive') && !isDetached, ports: flags.bool('service-ports') ? given['ports'] as [] : [],
    environment: { ...given['environment'] as Named<string>, ...variablesOf(session, flags) },
    ...(flags.changed('entrypoint') ? { entrypoint: commandWords(flags.text('entrypoint')).words, command: [] } : {}),
    ...(line.length > 0 ? { command: line } : {}), ...(flags.changed('user') ? { user: flags.text('user') } : {}),
    ...(flags.changed('workdir') ? { working_dir: flags.text('workdir') } : {}) };
  const taken = new Set((yield* session.members()).map((member) => member.name));
  let number = 1;
  while (taken.has(`${project.name}-${name}-run-${number}`)) number++;
  const container = flags.text('name') || `${project.name}-${name}-run-${number}`;
  const id = yield* createContainer(session, container, { project, name, service, aliases: [container],
    oneOff: { autoRemove: flags.bool('rm') }, labels: { ...labelsOf(session, name, image), [`${LABEL}.oneoff`]: 'True' } });
  if (!isDetached) {
    return yield* startAndStay(output, { id, tty, autoRemove: flags.bool('rm'), detachKeys: '',
      attach: { stdin: flags.bool('interactive'), stdout: true, stderr: true } });
  }
  yield* command('POST', `/containers/${id}/start`);
  output.line(id);
  return 0;
}

function configText({ project }: ComposeSession, flags: Flags): string {
  const names = flags.bool('services') ? Object.keys(project.services) : flags.bool('volumes') ? Object.keys(project.volumes)
    : flags.bool('images') ? Object.keys(project.services).map((name) => imageOf(project, name)) : undefined;
  if (flags.bool('quiet') || names !== undefined) return (names ?? []).map((name) => `${name}\n`).join('');
  const written: Json = writtenProject(project);
  if (flags.text('format') === 'json') return `${JSON.stringify(written, null, 2)}\n`;
  return flags.text('format') === 'yaml' ? stringify(written, { lineWidth: 0, version: '1.1', aliasDuplicateObjects: false })
    : refuse(`unsupported format "${flags.text('format')}"`);
}

/** By name. */
export const EVERYDAY_VERBS: Readonly<Record<string, Verb>> = {
  ps: { about: 'List containers', run: ps, flags: flagTable(`
  -a, --all             Show stopped containers too
      --format string   table, json or a Go template
  -q, --quiet           Only display IDs
      --services        Display services
      --status list     Show only containers in this state
`) },
  logs: { about: 'View output from containers', run: logs, flags: flagTable(`
  -f, --follow          Follow log output
      --no-color        Produce monochrome output, as always here
      --no-log-prefix   Print no names before lines
      --since string    Show logs since a timestamp or a time ago
  -n, --tail string     Number of lines from the end of each log (default "all")
  -t, --timestamps      Show timestamps
      --until string    Show logs before a timestamp or a time ago
`) },
  exec: { about: 'Execute a command in a running container', run: exec, takesCommand: true, words: atLeast(2),
    flags: flagTable(`${PROCESS_FLAGS}
      --index int        Number of the container, if the service has replicas
      --privileged       Give extended privileges to the process
`, { hidden: { 'no-TTY': 'no-tty' } }) },
  run: { about: 'Run a one-off command on a service', run, takesCommand: true, words: atLeast(1),
    flags: flagTable(`${PROCESS_FLAGS}
      --build            Build the image before starting the container
      --entrypoint string   Override the entrypoint of the image
      --name string      Assign a name to the container
      --no-deps          Start no other services
      --rm               Remove the container when it exits
  -P, --service-ports    Publish the service's ports
`, { hidden: { 'no-TTY': 'no-tty' } }) },
  config: { about: 'Print the resolved project', words: none, flags: flagTable(`
      --format string   yaml or json (default "yaml")
      --images          Print the names of images
  -q, --quiet           Only validate the project
      --services        Print the names of services
      --volumes         Print the names of volumes
`),
  // oxlint-disable-next-line require-yield -- it asks no engine
  *run(session, flags) {
    session.output.write('stdout', configText(session, flags));
    return 0;
  } },
};

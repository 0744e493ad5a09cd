// What `netreel init` says: what runs for each service, which requests it has chosen, and what to do next.

import { netreelLine } from '@netreel/lab';
import type { Survey, SurveyedService } from '@netreel/scenario';
import { describeCaveat } from '@netreel/views';
import { columns } from '../command/table.js';
import { type Fidelity, type ImagePlan, loadLine } from './images.js';
import { type Requests, urlOf } from './requests.js';
import type { Trial } from './trial.js';

/** All that `init` has found. */
export interface Findings {
  readonly survey: Survey;
  readonly images: ImagePlan;
  readonly trial: Trial | undefined;
  readonly requests: readonly Requests[];
}

const REASONS_SHOWN = 3;

/** Paragraphs for the terminal. `written`: the new files. */
export function reportText(findings: Findings, written: readonly string[]): string {
  const { survey, requests, trial } = findings;
  const table = columns([['SERVICE', 'HOST', 'RUNS AS', '', 'REQUESTS'], ...survey.services.map((service) => {
    const { kind, detail } = fidelityOf(findings, service);
    const own = requests.filter(({ endpoint }) => endpoint.service === service.name);
    return [service.name, [...new Set(service.hosts)].join(', '), kind, detail,
      own.map(({ endpoint, path }) => urlOf(endpoint, path)).join(', ')];
  })]);
  const isReady = trial?.failure === undefined && requests.length > 0;
  const ending = `Wrote ${written.join(' and ')}.${isReady ? ` Next: ${netreelLine('drill')}` : ''}`;
  const paragraphs = [table.trimEnd(), unrealAdvice(findings), storedAdvice(findings), trialAdvice(findings), ending];
  return `${paragraphs.filter((each) => each !== '').join('\n\n')}\n`;
}

/** A trial knows better than the Dockerfile whether a build has worked. */
function fidelityOf({ images, trial, survey }: Findings, { name, image, settings }: SurveyedService): Fidelity {
  if (trial?.failure?.includes(`service ${name}: the lab cannot build`) === true) {
    return { isReal: true, kind: 'nothing yet', detail: `the lab cannot build ${image}` };
  }
  const prefix = `container ${settings.container_name ?? `${survey.name}-${name}-1`} `;
  const planned = images.fidelity.get(name)!;
  const isStandIn = trial?.caveats.some(({ kind, subjects }) => kind === 'stand-in'
    && subjects.some((subject) => subject.startsWith(prefix))) === true;
  return isStandIn && planned.kind !== 'stand-in'
    ? { isReal: false, kind: 'stand-in', detail: 'the lab lacks its program or its packages' } : planned;
}

function unrealAdvice(findings: Findings): string {
  const { survey: { services }, images: { obstacle, missing } } = findings;
  const unreal = services.filter((service) => !fidelityOf(findings, service).isReal);
  if (unreal.length === 0) return '';
  const hasStandIn = unreal.some((service) => fidelityOf(findings, service).kind === 'stand-in');
  const remedy = obstacle !== undefined ? [`Real images do not run on this machine: ${obstacle}`]
    : [...[...new Set(missing.values())].slice(0, REASONS_SHOWN).map((reason) => `An image was not fetched: ${reason}`),
      'To run the real images, load them, remove netreel.yaml, and run init again:', `  ${loadLine(unreal)}`];
  return [`! Not real: ${unreal.map(({ name }) => name).join(', ')}`,
    ...hasStandIn ? ['A stand-in does none of its program\'s work, so a drill says nothing about that program.'] : [],
    ...remedy].join('\n  ');
}

function storedAdvice(findings: Findings): string {
  const stored = findings.survey.services.filter((service) => service.settings.build !== undefined
    && fidelityOf(findings, service).detail === service.image);
  if (stored.length === 0) return '';
  return `Netreel keeps a copy of the images that you build. After a change, load them again:\n  ${loadLine(stored)}`;
}

function trialAdvice({ trial, requests, survey }: Findings): string {
  const warnings = survey.warnings.map((warning) => `! ${warning}`);
  if (trial === undefined) return [...warnings, 'The requests are guesses, as no trial has checked them.'].join('\n');
  if (trial.failure !== undefined) {
    const built = survey.services.filter(({ settings }) => settings.build !== undefined);
    const isUnbuilt = built.length > 1 && trial.failure.includes('the lab cannot build');
    return [...warnings, `✗ The project did not start (run ${trial.run}):`, trial.failure.replace(/^/gm, '    '),
      ...isUnbuilt ? [`For all builds: ${loadLine(built)}`] : [],
      'The requests are therefore guesses. To have them checked, remove netreel.yaml and run init again.'].join('\n');
  }
  const asked = new Set(requests.map(({ endpoint }) => endpoint.service));
  const closed = [...trial.answers.keys()].filter(({ service }) => !asked.has(service));
  const plain = requests.filter(({ endpoint, path }) => path === undefined && endpoint.isHttp === true);
  // The table has the stand-ins.
  const caveats = trial.caveats.filter(({ kind }) => kind !== 'stand-in');
  return [...warnings,
    ...closed.map((endpoint) => `! ${endpoint.service} accepted no connection at ${urlOf(endpoint, undefined)}`),
    ...plain.map(({ name }) => `! ${name} gets only connections, as no usual path gave a status below 400; `
      + 'put a URL into its workload'),
    ...requests.length === 0 ? ['! No requests were found; add a workload to netreel.yaml before a drill'] : [],
    ...caveats.map((caveat) => `! ${describeCaveat(caveat, REASONS_SHOWN)}`)].join('\n');
}

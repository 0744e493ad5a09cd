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

/** Paragraphs for the terminal. `written`: the new files. */
export function reportText(findings: Findings, written: readonly string[]): string {
  const { survey, requests, trial } = findings;
  const table = columns([['SERVICE', 'HOST', 'RUNS AS', '', 'REQUESTS'], ...survey.services.map((service) => {
    const { kind, detail } = fidelityOf(findings, service);
    const own = requests.filter(({ endpoint }) => endpoint.service === service.name);
    return [service.name, [...new Set(service.hosts)].join(', '), kind, detail,
      own.map(({ endpoint, path }) => urlOf(endpoint, path)).join(', ')];
  })]);
  const next = trial?.failure === undefined && requests.length > 0 ? ` Next: ${netreelLine('drill')}` : '';
  return `${[table.trimEnd(), ...imageAdvice(findings), ...trialAdvice(findings), ...survey.warnings.map((each) => `! ${each}`),
    `Wrote ${written.join(' and ')}.${next}`].join('\n\n')}\n`;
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

function imageAdvice(findings: Findings): readonly string[] {
  const { survey: { services }, images: { obstacle, missing } } = findings;
  const unreal = services.filter((service) => !fidelityOf(findings, service).isReal);
  const stored = services.filter((service) => service.settings.build !== undefined
    && fidelityOf(findings, service).detail === service.image);
  const reasons = [...new Set(missing.values())].slice(0, 3).map((reason) => `\n  (${reason})`).join('');
  return [
    ...unreal.length === 0 ? [] : [`! Not real: ${unreal.map(({ name }) => name).join(', ')}. Results say little about a `
      + `stand-in. ${obstacle === undefined ? 'To run the real images, load them, and set "images: real" in netreel.yaml:\n'
        + `    ${loadLine(unreal)}${reasons}` : `Real images do not run on this machine: ${obstacle}`}`],
    ...stored.length === 0 ? [] : ['Netreel keeps its copy of the images that you build. After a change, load them again:\n'
      + `    ${loadLine(stored)}`],
  ];
}

function trialAdvice({ trial, requests, survey }: Findings): readonly string[] {
  if (trial === undefined) return ['The requests are guesses, as no trial has checked them.'];
  if (trial.failure !== undefined) {
    const built = survey.services.filter(({ settings }) => settings.build !== undefined);
    const all = built.length > 1 && trial.failure.includes('the lab cannot build') ? `\nFor all builds: ${loadLine(built)}` : '';
    return [`✗ The project did not start (run ${trial.run}):\n${trial.failure.replace(/^/gm, '    ')}${all}\n`
      + 'The requests in netreel.yaml are therefore guesses. To have them checked, remove the file and run init again.'];
  }
  const silent = [...trial.answers].filter(([{ service }]) => requests.every(({ endpoint }) => endpoint.service !== service));
  const plain = requests.filter(({ endpoint, path }) => path === undefined && endpoint.isHttp === true);
  // The table has the stand-ins, and overlay networks are how a project is spread.
  const caveats = trial.caveats.filter(({ kind, detail }) => kind !== 'stand-in' && !detail.includes('coordinator'));
  const lines = [
    ...silent.map(([endpoint]) => `! ${endpoint.service} accepted no connection at ${urlOf(endpoint, undefined)}`),
    ...plain.map(({ name }) => `! ${name} answered no usual path with a status below 400, so it only gets connections; `
      + 'put a URL into its workload'),
    ...requests.length === 0 ? ['! No requests were found; add a workload to netreel.yaml before a drill'] : [],
    ...caveats.map((caveat) => `! ${describeCaveat(caveat, 3)}`)];
  return lines.length === 0 ? [] : [lines.join('\n')];
}

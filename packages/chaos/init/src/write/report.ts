// What `init` says: what runs for each service, which requests it has chosen, and what the user has to do.

import type { Fidelity, ServiceCoverage } from '@netreel/drill';
import {
  type ResolvedService,
  SCENARIO_FILE,
  imitationOffer,
  missingAdvice,
  missingOf,
  simulatedFidelity,
} from '@netreel/project';
import { counted } from '@netreel/text';
import { summariseCaveats } from '@netreel/views';
import { frontPathOf, servedBy, speaksHttp, urlOf } from '../project/requests.js';
import { closedEndpointsOf, portInUse } from '../start/closed-ports.js';
import { stubAdvice } from '../start/outside-stubs.js';
import { initCoverageOf } from './coverage.js';
import type { Inspection } from './inspection.js';
import { requestAdvice } from './request-advice.js';

export interface ServiceReport {
  readonly name: string;
  readonly hosts: readonly string[];
  readonly kind: Fidelity | 'missing';
  /** Words that follow the kind, such as `of nginx:1.27`. */
  readonly detail: string;
  readonly urls: readonly string[];
  /** Absent for a job, and without a trial. */
  readonly coverage: ServiceCoverage | undefined;
}

const SUBJECTS_SHOWN = 3;
const OUTPUT_LINES_SHOWN = 14;
const SOURCES = { engine: 'your engine', store: 'the image store', registry: 'its registry' } as const;

export function serviceReports(inspection: Inspection): ServiceReport[] {
  const coverage = initCoverageOf(inspection);
  return inspection.services.map((service) => {
    const { name, hosts } = service;
    const own = inspection.requests.filter(({ endpoint }) => servedBy(endpoint) === name);
    return {
      name,
      hosts: inspection.cluster ? ['swarm'] : [...new Set(hosts)],
      ...fidelityOf(service, inspection),
      coverage: coverage.find((each) => each.service === name),
      urls: own.length > 0 ? own.map(({ endpoint, path }) => urlOf(endpoint, path)) : otherUrlsOf(inspection, name),
    };
  });
}

function otherUrlsOf({ traffic }: Inspection, service: string): string[] {
  const endpoints = traffic.flatMap((each) => each.endpoints).filter((each) => servedBy(each) === service);
  return [...new Set(endpoints.map((each) => urlOf(each, each.isHttp ? frontPathOf(each) : undefined)))];
}

function fidelityOf(
  { name, image, build, status }: ResolvedService,
  { trial }: Inspection,
): Pick<ServiceReport, 'kind' | 'detail'> {
  const base = build?.finalBase ?? image;
  if (status.kind === 'missing') return { kind: 'missing', detail: image };
  if (status.kind === 'found') return { kind: 'real', detail: `${image} from ${SOURCES[status.source]}` };
  if (status.kind === 'buildable') return { kind: 'real', detail: `built in the lab from ${base}` };
  const kind = simulatedFidelity(base);
  if (kind === 'stand-in') return { kind, detail: `for ${base}: it only answers on its ports` };
  if (trial?.standIns.includes(name)) return { kind: 'stand-in', detail: 'the lab lacks its program or its packages' };
  return { kind, detail: kind === 'runtime' ? `run by Netreel itself, not in ${base}` : `an imitation of ${base}` };
}

/** Whether a plain `netreel drill` can follow. */
export function isReady(inspection: Inspection): boolean {
  const { services, obstacle, trial } = inspection;
  return (
    obstacle === undefined
    && missingOf(services).length === 0
    && trial?.failure === undefined
    && hasWorkloads(inspection)
    && !inspection.traffic.some(({ isBroken }) => isBroken)
  );
}

/** Whether `--interactive` has something to open. */
export const hasWebSite = ({ trial }: Inspection): boolean =>
  [...(trial?.answers ?? [])].some(
    ([{ network, service }, own]) => network === undefined && speaksHttp(own) && !trial!.standIns.includes(service),
  );

const hasWorkloads = ({ requests, traffic }: Pick<Inspection, 'requests' | 'traffic'>): boolean =>
  requests.length > 0 || traffic.some(({ workloads }) => workloads.length > 0);

/** Each entry is one matter. Its later lines belong to the first. */
export function adviceOf(inspection: Inspection): string[] {
  const images = imageAdvice(inspection).join('\n');
  return [
    ...(images === '' ? [] : [images]),
    ...clusterAdvice(inspection),
    ...inspection.project.warnings,
    ...inspection.dataNotes,
    ...trialAdvice(inspection),
    ...(inspection.trial?.isInterrupted ? [] : requestAdvice(inspection)),
    ...stubAdvice(inspection.stubs),
  ];
}

function clusterAdvice({ cluster }: Inspection): string[] {
  if (cluster === undefined) return [];
  const {
    hosts,
    swarm: { managers },
  } = cluster;
  return [
    `The swarm has ${counted(managers, 'manager')} and ${counted(hosts.length - managers, 'worker')}. `
      + `If yours differs, change hosts and swarm in ${SCENARIO_FILE}`,
  ];
}

function imageAdvice(inspection: Inspection): string[] {
  const { project, services, obstacle } = inspection;
  const wanted = `${SCENARIO_FILE} asks for real images`;
  if (obstacle !== undefined) {
    return [`${wanted}, but ${obstacle}`, ...imitationOffer(project, services, SCENARIO_FILE)];
  }
  const missing = missingOf(services);
  if (missing.length > 0) {
    return [
      `${wanted}, and a drill fails until it has these:`,
      ...missingAdvice(project, missing, SCENARIO_FILE, true),
    ];
  }
  const unreal = serviceReports(inspection).filter(({ kind }) => kind !== 'real');
  if (unreal.length === 0) return [];
  const hasStandIn = unreal.some(({ kind }) => kind === 'stand-in');
  return [
    `Not real: ${unreal.map(({ name }) => name).join(', ')}`,
    ...(hasStandIn ? ["A stand-in does none of its program's work, so a drill says nothing about that program."] : []),
    `To run the real images, write \`images: real\` in ${SCENARIO_FILE}.`,
  ];
}

function trialAdvice({ trial, requests, traffic, services, obstacle }: Inspection): string[] {
  if (trial === undefined) return ['The requests are guesses, as init has not started the project'];
  const lacksImages = missingOf(services).length > 0;
  const first = lacksImages ? 'get the images' : `remove ${SCENARIO_FILE}`;
  const again = `To have them checked, ${first} and run init again.`;
  const isImitated = obstacle !== undefined || lacksImages;
  if (trial.failure !== undefined) {
    const output = trial.failure.output.trimEnd().split(/\r?\n/).slice(-OUTPUT_LINES_SHOWN);
    return [
      [
        `The project did not start (run ${trial.run}):`,
        ...output.map((line) => `  ${line}`),
        `The requests are therefore guesses. ${again}`,
      ].join('\n'),
    ];
  }
  if (trial.isInterrupted) {
    return [`init was interrupted. It has kept the requests found so far, which may fail when repeated.\n${again}`];
  }
  const plain = requests.filter(({ endpoint, path }) => path === undefined && endpoint.isHttp === true);
  // The table has the stand-ins.
  const caveats = trial.caveats.filter(({ kind }) => kind !== 'stand-in');
  return [
    ...(isImitated ? [`The requests were tried on imitations, not on the real images. ${again}`] : []),
    ...closedEndpointsOf(trial.answers).map((endpoint) => {
      const port = portInUse(endpoint, trial.flows);
      if (port !== undefined) {
        return (
          `${endpoint.service} gets no requests of its own, as it listens on ${port}, `
          + `not on ${endpoint.innerPort ?? endpoint.port}`
        );
      }
      return [
        `${endpoint.service} accepted no connection at ${urlOf(endpoint, undefined)}`,
        ...(trial.logs?.get(endpoint.service) ?? []),
      ].join('\n  ');
    }),
    ...plain.map(
      ({ name, endpoint }) =>
        `${name} gets only connections, as no usual path gave a status below 400 `
        + `(${frontPathOf(endpoint)}: ${trial.answers.get(endpoint)?.failure ?? 'no response'}); `
        + 'put a URL into its workload',
    ),
    ...(hasWorkloads({ requests, traffic })
      ? []
      : [`No requests were found; add a workload to ${SCENARIO_FILE} before a drill`]),
    ...summariseCaveats(caveats, SUBJECTS_SHOWN),
  ];
}

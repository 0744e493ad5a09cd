// What `init` says about its requests: where they come from, whether they work, and which services they reach.

import { SECRETS_FILE } from '@netreel/scenario';
import { SCENARIO_FILE } from '../context.js';
import type { Inspection } from './init-project.js';
import { type Sent, reachedServices } from './reach.js';
import { frontPathOf, servedBy, urlOf } from './requests.js';

export const requestAdvice = (inspection: Inspection): string[] =>
  [...recordingAdvice(inspection), ...siteAdvice(inspection), ...reachAdvice(inspection)];

function recordingAdvice({ recording, trial }: Inspection): string[] {
  if (recording === undefined) return [];
  const advice = [...recording.notes];
  if (recording.secrets.size > 0) {
    advice.push(`${SECRETS_FILE}, which Git ignores, has ${[...recording.secrets.keys()].join(', ')}; `
      + 'on other machines, set each in the environment');
  }
  const { failure, load } = trial?.recorded ?? {};
  if (failure === undefined) return advice;
  const remedy = (load?.requests[0] ?? -1) >= 0
    ? `They worked once. In ${SCENARIO_FILE}, put $id into each value that has to be unique.`
    : `The lab begins with empty volumes: record the sign-up too, or mend the workload in ${SCENARIO_FILE}.`;
  return [...advice, `The recorded requests fail in the lab: ${failure}\n${remedy}`];
}

function siteAdvice({ requests, trial }: Inspection): string[] {
  const answers = [...trial?.answers ?? []];
  const redirected = requests.filter(({ endpoint }) => trial?.answers.get(endpoint)?.redirectsToHttps);
  const served = requests.filter((each) => each.path !== undefined && !redirected.includes(each))
    .flatMap(({ endpoint }) => [endpoint.service, servedBy(endpoint)]);
  const failed = answers.filter(([endpoint, { accepts, failure }]) => (endpoint.site ?? endpoint.isTls) !== undefined
    && accepts && failure !== undefined && !served.includes(servedBy(endpoint)));
  return [
    ...failed.map(([endpoint, { failure }]) => `${urlOf(endpoint, frontPathOf(endpoint))} fails: ${failure!}`),
    ...redirected.map(({ name }) => `${name} gets only a redirect to HTTPS, which does not answer. `
      + 'No ACME server issues certificates in a lab; Caddy makes its own with the option local_certs'),
  ];
}

function reachAdvice({ project, trial, requests, recording }: Inspection): string[] {
  // The traffic of the host's own network is not told apart.
  const services = project.services.filter(({ isJob }) => !isJob);
  const isHidden = services.some(({ settings }) => settings.network_mode === 'host');
  if (trial === undefined || trial.failure !== undefined || services.length < 2 || isHidden) return [];
  const sent = requests.map(({ endpoint, path }): Sent =>
    ({ services: [endpoint.service], load: trial.answers.get(endpoint)?.loads?.get(path) }));
  if (recording) sent.push({ services: recording.endpoints.map(({ service }) => service), load: trial.recorded?.load });
  if (sent.length === 0) return [];
  const reached = reachedServices(project, trial.flows, sent);
  const [used, unused] = [true, false].map((isReached) =>
    services.map(({ name }) => name).filter((name) => reached.has(name) === isReached).join(', '));
  if (unused === '') return [`The requests reach ${used!}`];
  const standIns = trial.standIns.filter((name) => reached.has(name));
  const remedy = standIns.length > 0 ? `a stand-in, as for ${standIns.join(', ')}, calls no other service`
    : `add requests that do${recording ? '' : ', by hand or with init --har FILE'}`;
  return [`The requests reach ${used!}\nNo request depends on ${unused!} over TCP; ${remedy}`];
}

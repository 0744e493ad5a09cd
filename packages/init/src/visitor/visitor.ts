// The visitor: explores each site of a project for the requests that do its real work. It knows no
// application.

import type { HarRequest, ProjectSummary } from '@netreel/scenario';
import { isWrite, redirectOf } from '../har/select.js';
import { bestEndpoint } from '../har/sites.js';
import { DROPPED_HEADERS } from '../har/template.js';
import { type Answers, type Endpoint, servedBy } from '../requests.js';
import type { LabScript } from '../trial-lab.js';
import { actionOf, describeRequest } from './action.js';
import { ApiExplorer, findDocument } from './api.js';
import {
  type Outgoing,
  REQUESTS_MAX,
  type Surroundings,
  type Visited,
  describeAnswer,
  isAccepted,
  isDenied,
} from './browser.js';
import { crawl } from './crawl.js';
import { credentialsOf } from './credentials.js';
import { enter, isSentToLogin } from './entrance.js';
import type { Hints } from './hints.js';
import { ApiDocument } from './openapi.js';
import { browserFor } from './site-name.js';
import { Visit } from './visit.js';

export interface Exploration extends Surroundings {
  readonly project: ProjectSummary;
  readonly hints: Hints;
  readonly tell: (line: string) => void;
}

/** No further site is begun after so many requests. */
const ALL_REQUESTS_MAX = 3 * REQUESTS_MAX;

export function* visitSites(exploration: Exploration, answers: ReadonlyMap<Endpoint, Answers>): LabScript<Visit[]> {
  const { project, hints, tell } = exploration;
  const visits: Visit[] = [];
  let count = 0;
  const surroundings = {
    ...exploration,
    onExchange(exchange: Visited): void {
      count++;
      exploration.onExchange(exchange);
    },
  };
  const endpoints = [...answers.keys()];
  const goals = project.services.filter(({ isJob }) => !isJob).map(({ name }) => name);
  for (const [endpoint, { paths }] of answers) {
    const browser = yield* browserFor(surroundings, endpoint, project.services);
    const { url } = browser.site;
    const starts = [url, ...paths.map((path) => new URL(path, url))];
    const credentials = credentialsOf(project.services, [servedBy(endpoint), endpoint.service], hints.account);
    const visit = new Visit(browser, starts, credentials, goals, (words) => tell(`  ${words}`));
    visits.push(visit);
    if (count >= ALL_REQUESTS_MAX) {
      visit.needs.push(`it was not explored, as the visitor has used its ${ALL_REQUESTS_MAX} requests`);
      continue;
    }
    tell(`Visiting ${servedBy(endpoint)} at ${url.href}, in the lab`);
    browser.headers = hints.headers;
    yield* explore(
      visit,
      hints.document,
      hints.requests.filter((each) => bestEndpoint(endpoints, each.url) === endpoint),
    );
  }
  return visits;
}

/** What the user has given for a site that did not answer. */
export function unusedHints(hints: Hints, visits: readonly Visit[]): string[] {
  const endpoints = visits.map(({ browser }) => browser.site.endpoint);
  const hasOthers = (hints.account ?? hints.document ?? Object.keys(hints.headers)[0]) !== undefined;
  return [
    ...hints.requests
      .filter(({ url }) => bestEndpoint(endpoints, url) === undefined)
      .map(
        ({ method, url }) => `--request ${method} ${url.pathname} is left out, as no service answers at ${url.host}`,
      ),
    ...(hasOthers && visits.length === 0
      ? ['--login, --header and --openapi have no effect, as no real service answers over HTTP']
      : []),
  ];
}

function* explore(visit: Visit, given: ApiDocument | undefined, requests: readonly HarRequest[]): LabScript<void> {
  yield* enter(visit);
  yield* crawl(visit);
  const document = given ?? (visit.coversAll ? undefined : yield* findDocument(visit));
  if (document !== undefined) yield* new ApiExplorer(visit, document).explore();
  if (visit.coversAll) visit.needs.length = 0;
  if (requests.length > 0) yield* sendGiven(visit, requests);
  const { refusedWrite, writes, needs } = visit;
  if (refusedWrite !== undefined && writes.length + needs.length === 0) {
    needs.push(
      `${describeRequest(refusedWrite)} got ${describeAnswer(refusedWrite)} for made-up values; `
        + "give a request that works to init --request 'curl …'",
    );
  }
}

/**
 * Sends the user's requests in their order. The session in a line that a browser gave is not one of
 * this lab.
 */
function* sendGiven(visit: Visit, requests: readonly HarRequest[]): LabScript<void> {
  const { browser } = visit;
  const text = browser.uniqueText();
  const filled = (written: string): string => written.replace(/(\$|%24)((id|uuid)\b|\{(id|uuid)\})/g, text);
  const exchanges: Visited[] = [];
  const earlierNeeds = visit.needs.length;
  for (const { method, url, headers, body } of requests) {
    const without = (names: RegExp): Outgoing => ({
      method,
      body: body?.text && filled(body.text),
      url: new URL(browser.site.url.origin + filled(url.pathname + url.search)),
      headers: Object.fromEntries(
        headers
          .filter(({ name }) => !DROPPED_HEADERS.test(name) && !names.test(name))
          .map(({ name, value }) => [name, filled(value)]),
      ),
    });
    let answer = yield* browser.send(without(/^$/));
    if (isDenied(answer)) answer = yield* browser.send(without(/^authorization$|[cx]srf/));
    const leftOut = `--request ${describeRequest(answer)} is left out, as it got`;
    if (!isAccepted(answer)) visit.needs.push(`${leftOut} ${describeAnswer(answer)}`);
    else if (isWrite(answer) && isSentToLogin(answer))
      visit.needs.push(`${leftOut} a redirect to ${redirectOf(answer)!.pathname}`);
    else exchanges.push(answer);
  }
  if (exchanges.some(isWrite)) visit.needs.splice(0, earlierNeeds);
  if (exchanges.length > 0) visit.actions.push({ ...actionOf(exchanges, visit.login), isGiven: true });
}

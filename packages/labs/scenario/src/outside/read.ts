// Adds the services of the key `outside` to a scenario.

import type { OutsideListener, OutsideService } from '@netreel/sim';
import { formatIpv4 } from '@netreel/wire';
import type { Scenario } from '@netreel/world';
import { authorityCertificate, issue } from '../certificate/authority.js';
import type { ScenarioSource } from '../source/position.js';
import { answerOf, patternOf } from './answers.js';
import { containerSteps, publishedPort } from './containers.js';
import { recordedAnswers } from './recorded.js';
import type { OutsideShape } from './shape.js';

/** 198.51.100.1, of the addresses kept for documentation (RFC 5737). */
export const FIRST_SERVICE_ADDRESS = 0xc6336401;
const HOST_NAME = /^(?=.{1,253}$)(\*\.)?([\w-]{1,63}\.)+[a-z][\w-]{0,62}$/i;
const ROUTER_NAMES = ['router.lab', 'outside.lab'];
const DNS_PORT = 53;

export function withOutside(source: ScenarioSource, outside: OutsideShape | undefined, scenario: Scenario): Scenario {
  if (outside === undefined) return scenario;
  const { lab, compose } = scenario;
  const host = formatIpv4(lab.nodes.find(({ isOutside }) => isOutside)?.address ?? 0);
  const names = Object.keys(outside);
  const services = names.map((name, index): OutsideService => {
    checkName(source, name, names.slice(0, index));
    return {
      ...serviceOf(source, outside, name),
      address: FIRST_SERVICE_ADDRESS + index,
      listeners: listenersOf(source, outside, name, host),
    };
  });
  const steps = containerSteps(outside, host, source.lineOf(['outside']));
  return {
    ...scenario,
    lab: { ...lab, outside: { authority: authorityCertificate(), services } },
    steps: [...steps, ...scenario.steps],
    ...(compose && { compose: { ...compose, stepCount: compose.stepCount + steps.length } }),
  };
}

function checkName(source: ScenarioSource, name: string, earlier: readonly string[]): void {
  if (!HOST_NAME.test(name)) {
    throw source.error(
      ['outside', name],
      'expected a host name without scheme, port or path, such as '
        + `api.example.com or "*.example.com", not ${JSON.stringify(name)}`,
    );
  }
  if ([...ROUTER_NAMES, ...earlier].some((each) => each.toLowerCase() === name.toLowerCase())) {
    throw source.error(['outside', name], `the lab has the name ${name} already`);
  }
}

function serviceOf(
  source: ScenarioSource,
  outside: OutsideShape,
  written: string,
): Omit<OutsideService, 'address' | 'listeners'> {
  const given = outside[written]!;
  const path = ['outside', written];
  const name = written.toLowerCase();
  const key = given['idempotency-key'];
  return {
    name,
    credentials: issue([name]),
    latencyNs: given.latency,
    isPlaceholder: given.placeholder,
    answers: Object.entries(given.answers).map(([request, answer]) => {
      const at = [...path, 'answers', request];
      return { ...patternOf(source, at, request), ...answerOf(source, at, answer) };
    }),
    recorded: given.har === undefined ? [] : recordedAnswers(source, written, given.har),
    idempotent: given.idempotent.map((request) => patternOf(source, [...path, 'idempotent'], request)),
    ...(key !== undefined && { idempotencyKey: key }),
  };
}

function listenersOf(source: ScenarioSource, outside: OutsideShape, name: string, host: string): OutsideListener[] {
  const { answers, har, container, http, https } = outside[name]!;
  const mistake = (problem: string): Error => source.error(['outside', name], problem);
  const listener = (
    protocol: OutsideListener['protocol'],
    port: number,
    target = container?.port,
  ): OutsideListener => ({
    protocol,
    port,
    ...(target && { upstream: { host, port: publishedPort(outside, name, target) } }),
  });
  const tcp = Object.entries(container?.tcp ?? {}).map(([port, target]) => {
    if (/^[1-9]\d*$/.test(port) && Number(port) < 2 ** 16) return listener('tcp', Number(port), target);
    throw mistake(`container.tcp maps ports to ports, as in { 587: 1025 }; ${JSON.stringify(port)} is none`);
  });
  if (container !== undefined && container.port === undefined && tcp.length === 0) {
    throw mistake(`the container of ${name} needs port, for HTTP, or tcp`);
  }
  const speaksHttp = Object.keys(answers).length > 0 || (har ?? container?.port) !== undefined;
  if (!speaksHttp && (container === undefined || (http ?? https) !== undefined)) {
    throw mistake(`${name} needs answers, har, or a container with a port`);
  }
  const written = [...(http ?? []), ...(https ?? []), ...tcp.map(({ port }) => port)];
  const taken = written.find((port, index) => port === DNS_PORT || written.indexOf(port) < index);
  if (taken !== undefined) throw mistake(`port ${taken} of ${name} is in use already`);
  const usual = (port: number): number[] => (speaksHttp && !written.includes(port) ? [port] : []);
  return [
    ...(http ?? usual(80)).map((port) => listener('http', port)),
    ...(https ?? usual(443)).map((port) => listener('https', port)),
    ...tcp,
  ];
}

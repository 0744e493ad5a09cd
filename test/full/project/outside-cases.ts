// The cases of the rules for clients of outside services.

import type { RuleCase } from './rule-cases.js';

export const OUTSIDE_SCENARIO = `hosts: 1
images: any
compose: .
drill: {}
outside: { pay.test: { answers: { "* /*": { body: {} } } } }
steps: [{ workload: { name: web, from: router, to: "http://host1:8080/", rate: 2/s, for: 30s } }]
`;

/** Calls pay.test for each request. `init`: members of fetch's options, which may use the request's `id`. */
export const caller = (attempts: number, init = '') => ({ image: 'node:22', restart: 'always', ports: ['8080:80'],
  command: ['node', '-e', `http.createServer(async (_, out) => {
    const id = Math.random();
    for (let attempt = 0; attempt < ${attempts}; attempt++) {
      const answer = await fetch('https://pay.test/charges', { ${init} }).catch(() => undefined);
      if (answer?.ok) return out.end(await answer.text());
    }
    out.writeHead(502).end();
  }).listen(80);`] });

const caseOf = (fault: string, web: object, evidence: string, mended: object): RuleCase => ({
  cell: ['pay.test', fault], services: { web }, files: { 'netreel.yaml': OUTSIDE_SCENARIO },
  finding: ['web', evidence], mended: { services: { web: mended } },
});

export const DUPLICATE_WRITE = caseOf('lose-answer', caller(2, 'method: "POST"'), 'POST /charges was carried out',
  caller(2, 'method: "POST", headers: { "Idempotency-Key": id }'));
export const NO_TIMEOUT = caseOf('hang', caller(1), 'and still did', caller(1, 'signal: AbortSignal.timeout(80000)'));
export const RETRY_STORM = caseOf('503', caller(4), '4 times the load', caller(2));

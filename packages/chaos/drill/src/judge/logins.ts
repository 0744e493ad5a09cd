// Notices that a new client cannot log in, or does not see what an old session sees.
//
// Only what works in all runs without a fault is asked for: a code may be valid once, and a basket may belong to its
// session. A rate limit says nothing about the login.

import { type LoginRecord, isRateLimited } from '@netreel/load';
import type { RunFacts } from '../facts/facts.js';
import { serversOf } from '../facts/servers.js';
import { type Assessment, type Judge, combined } from './symptom.js';
import { unknown } from './verdicts.js';

export const judgeLogins: Judge = ({ run, control, sameTiming, otherVersion, otherSeeds = [] }) =>
  combined(
    control.workloads.flatMap((workload): Assessment[] => {
      const loginIn = (each: RunFacts | undefined): LoginRecord | undefined =>
        each?.workloads.find(({ name }) => name === workload.name)?.load?.newLogin;
      const login = loginIn(run);
      const usual = [control, sameTiming, otherVersion, ...otherSeeds].flatMap((each) => loginIn(each) ?? []);
      if (login === undefined || usual.some(({ failure }) => failure !== undefined)) return [];
      const client = `a new client of ${workload.name}`;
      if (isRateLimited(login)) {
        const reason = `${client} meets a rate limit: ${login.failure ?? login.lack!}`;
        return [{ symptoms: [], verdicts: [unknown('responses', reason)] }];
      }
      const [service = workload.name] = serversOf(control, workload);
      const failed = (text: string): Assessment[] => [
        { symptoms: [{ kind: 'change', aspect: 'login', service, text }] },
      ];
      if (login.failure !== undefined) return failed(`${client} cannot log in: ${login.failure}`);
      if (login.lack === undefined || usual.some(({ lack }) => lack !== undefined)) return [];
      return failed(`after its login, ${client} does not see what an old session sees: ${login.lack}`);
    }),
  );

// A scenario's files are on every host, so a bind mount shows them even before a shell line has used them.

import { readScenario } from '@netreel/scenario';
import { runTrial } from '@netreel/trials';

it.each(['-v /app:/in:ro', '--volume=/app/a.txt:/in/a.txt', '--mount type=bind,source=/app,target=/in'])(
  'docker run %s',
  (option) => {
    expect(
      runTrial(
        readScenario(
          'bind.yaml',
          `
hosts: 1
files: { /app/a.txt: hello }
steps:
  - host1: docker run --rm ${option} busybox cat /in/a.txt
    expect: { stdout: hello }
`,
        ),
      ).failures,
    ).toEqual([]);
  },
);

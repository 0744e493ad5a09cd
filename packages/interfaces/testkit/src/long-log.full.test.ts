import { TestLab, labOf } from './lab.js';

it('a log of many lines is read as any other, whole and by its end', () => {
  const lab = new TestLab(labOf(1, 1, false));
  const typed = (line: string): string | undefined => lab.command('host1', line, 10_000_000_000)?.stdout;
  typed('docker run -d --name web busybox seq 1 200000');
  expect(typed('docker logs --tail 1 web')).toBe('200000\n');
  expect(typed('docker logs web')!.split('\n')).toHaveLength(200_001);
});

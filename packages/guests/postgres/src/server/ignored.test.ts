import { GIVEN_CAVEAT } from '../caveat.js';
import { listeningOf, reportLoginsFile, reportSettingsFile } from './ignored.js';

it.each<[Record<string, string>, string, string | undefined, boolean]>([
  [{}, '', undefined, false],
  [{ listen_addresses: '0.0.0.0' }, '', '0.0.0.0', false],
  [{ listen_addresses: 'localhost' }, "listen_addresses = '*'", undefined, true],
  [{ config_file: '/my.conf' }, "#listen_addresses = '*'", undefined, true],
  [{ config_file: '/my.conf' }, "listen_addresses = '*' # all", undefined, false],
])('with %j and the file %j listens on %s, and is in doubt: %s', (settings, file, address, isReported) => {
  const report = jest.fn();
  Reflect.set(globalThis, GIVEN_CAVEAT, report);
  try {
    expect(listeningOf(new Map(Object.entries(settings)), file, 5432).address).toBe(address);
  } finally {
    Reflect.deleteProperty(globalThis, GIVEN_CAVEAT);
  }
  expect(report.mock.calls).toEqual(
    isReported ? [['setting-of-listening', 'postgres', 'setting listen_addresses', '5432']] : [],
  );
});

it.each<[(text: string) => void, string, string[]]>([
  [reportSettingsFile, "shared_buffers = 1GB # more\n#fsync = off\ntimezone = 'UTC'\njoin_collapse_limit = 9", []],
  [reportSettingsFile, 'statement_timeout = 5s\nmax_connections 20', ['statement_timeout']],
  [reportLoginsFile, 'local all all trust\nhost all all 0.0.0.0/0 md5 # reject nobody', []],
  [reportLoginsFile, 'host all all 10.0.0.0/8 md5', ['pg_hba.conf']],
  [reportLoginsFile, 'host all bob all reject\nhost all all all md5', ['pg_hba.conf']],
])('%p of %j reports %j', (reportFile, text, names) => {
  const report = jest.fn();
  Reflect.set(globalThis, GIVEN_CAVEAT, report);
  try {
    reportFile(text);
  } finally {
    Reflect.deleteProperty(globalThis, GIVEN_CAVEAT);
  }
  expect(report.mock.calls.map((call: string[]) => call.at(-1))).toEqual(names);
});

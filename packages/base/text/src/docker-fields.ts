// The values of docker's options that are records of CSV (RFC 4180), such as `--alias` and `--secret`.

export const csvRecord = (fields: readonly string[]): string =>
  fields.map((field) => (/[",\r\n]/.test(field) ? `"${field.replaceAll('"', '""')}"` : field)).join(',');

export const csvFields = (record: string): string[] =>
  [...record.matchAll(/(?:^|,)(?:"((?:[^"]|"")*)"|([^,]*))/g)].map(
    ([, quoted, plain]) => quoted?.replaceAll('""', '"') ?? plain!,
  );

/** The value of `--network`. Docker reads one that has `=` between two letters or digits as fields. */
export const networkValue = (name: string, fields: readonly string[] = []): string =>
  fields.length === 0 && !/\w=\w/.test(name) ? name : csvRecord([`name=${name}`, ...fields]);

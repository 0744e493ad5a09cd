// Local time in several zones: around transitions, parsed, set and formatted.
const TEXTS = [
  '2024-03-10',
  '2024-03',
  '2024-3-10',
  '2024-03-10T02:30',
  '2024-11-03T01:30:00.5',
  '2024-03-10 12:00',
  '2024-03-10T12:00:00+05:30',
  '2024-03-10 12:00:00-03',
  'March 7, 2024',
  '3/7/2024 4:05 PM',
  '7 Mar 2024 10:00 EST',
  'Thu, 07 Mar 2024 10:00:00 GMT',
  'Mar 7 2024 10:00 (UTC)',
  '2024-10-06T02:15',
  '1883-01-01T00:00',
  'nonsense',
  '',
];
const PARTS = ['FullYear', 'Year', 'Month', 'Date', 'Hours', 'Minutes', 'Seconds', 'Milliseconds'];

for (const zone of ['UTC', 'America/New_York', 'Australia/Lord_Howe']) {
  process.env.TZ = zone;
  for (const text of TEXTS) {
    const date = new Date(text);
    console.log(
      text,
      date,
      Date.parse(text),
      date.toDateString(),
      date.getDay(),
      date.getTimezoneOffset(),
      PARTS.map((part) => [date[`get${part}`](), new Date(date)[`set${part}`](70)]).join(),
    );
  }
  const date = new Date(2024, 6, 1, 12);
  console.log(
    String(date),
    date.toTimeString(),
    date.toLocaleString(),
    date.toLocaleTimeString('de'),
    Intl.DateTimeFormat().resolvedOptions().timeZone,
    new Date([2024, 7, 1]),
    new Date(null),
    new Date(99, 0),
  );
}
class Later extends Date {}
console.log(
  new Later(0) instanceof Later,
  new Date().constructor === Date,
  Date.name,
  typeof Date(),
  Object.keys(Date),
  Intl.Collator('xx').resolvedOptions().locale,
  [1234.5].toLocaleString(),
  'a'.localeCompare('B'),
);

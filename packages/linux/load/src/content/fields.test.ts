import { countFields, fieldTextsOf } from './fields.js';

const PAGE = '<title>note-1</title><h1>note-1</h1><p>note-1b</p><a>note-12</a>';

it.each<[object, object]>([
  [{ body: 'title=$id&note%5Bbody%5D=${id}b&size=3' }, { 'title': 2, 'note[body]': 1 }],
  [{ body: 'title=$id&body=$id' }, { 'title,body': 3 }],
  [{ body: '{"note":{"title":"$id","tags":["${id}c"],"size":"3"}}' }, { title: 3, tags: 0 }],
  [{ body: '{"query":"mutation { add(title: \\"$id\\", body: \\"${id}b\\") }"}' }, { title: 2, body: 1 }],
  [
    {
      multipart: [
        { field: 'title', text: '$id' },
        { field: 'file', name: 'a.txt', text: '${id}b' },
      ],
    },
    {},
  ],
  [{ body: '$id' }, {}],
])('counts the fields of %j', (content, counts) => {
  const request = { method: 'POST', url: '/', headers: {}, ...content };
  expect(countFields(PAGE, fieldTextsOf(request, 'id', new Map([['id', 'note-1']])))).toEqual(counts);
});

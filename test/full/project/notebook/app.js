// The page of the notebook. It shows its own copy of a new note, and asks the server only at its start.

let key;

async function call(method, path, body) {
  const headers = { ...(body && { 'content-type': 'application/json' }), ...(key && { 'x-entry': key }) };
  return (await fetch(`/api/${path}`, { method, headers, body: body && JSON.stringify(body) })).json();
}

function ask(label, type, button) {
  document.body.innerHTML = `<form><label>${label} <input type="${type}"></label><button>${button}</button></form>`;
  document.body.insertAdjacentHTML('beforeend', '<li role="tab">Help</li><svg role="button"></svg>');
  return new Promise((resolve) => {
    document.querySelector('form').onsubmit = (event) => {
      event.preventDefault();
      resolve(document.querySelector('input').value);
    };
  });
}

async function main() {
  // Applications name their own address, at which the user's real copy may run.
  for (const address of ADDRESSES) fetch(address, { mode: 'no-cors' }).catch(() => undefined);
  if (!(await call('GET', 'status')).ready) {
    await call('POST', 'first-run', { password: await ask('Choose a password', 'password', 'Set up') });
  }
  while (key === undefined)
    ({ key } = await call('POST', 'enter', { password: await ask('Password', 'password', 'Sign in') }));
  await call('GET', 'notes');
  await call('POST', 'theme', { dark: false });
  const book = (await call('GET', 'books'))[0] ?? (await call('POST', 'books', { name: 'Inbox' })).id;
  const title = await ask('Title', 'text', 'Save');
  await call('POST', 'notes', { book, title, key: crypto.randomUUID() });
  document.body.textContent = `Saved ${title}`;
}

const ADDRESSES = [];
void main();

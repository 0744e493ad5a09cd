// Questions to the console's server. The token comes with the address, behind `#`, and leaves the address bar at once.

const TOKEN = 'netreel-token';

const token = location.hash.slice(1) || sessionStorage.getItem(TOKEN) || '';
sessionStorage.setItem(TOKEN, token);
history.replaceState(null, '', location.pathname + location.search);

type Query = Readonly<Record<string, string | number>>;

export async function ask<T>(path: string, query: Query = {}, body?: object): Promise<T> {
  const words = new URLSearchParams(Object.entries(query).map(([name, value]) => [name, String(value)]));
  const response = await fetch(`/api/${path}?${words}`, { headers: { 'x-netreel-token': token },
    ...(body === undefined ? {} : { method: 'POST', body: JSON.stringify(body) }) });
  const answer = await response.json() as T & { readonly error?: string };
  if (!response.ok) throw new Error(answer.error);
  return answer;
}

/** About one run. */
export const askOf = <T>(run: string, question: string, query: Query = {}, body?: object): Promise<T> =>
  ask<T>(`runs/${encodeURIComponent(run)}/${question}`, query, body);

export const connect = (path: string, query: Query = {}): WebSocket => {
  const words = new URLSearchParams(Object.entries(query).map(([name, value]) => [name, String(value)]));
  return new WebSocket(`${location.origin.replace('http', 'ws')}/${path}?${words}`, ['netreel', token]);
};

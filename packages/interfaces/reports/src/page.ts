// The frame of every page that is written: one file that needs nothing beside it, by day and by night.

import { escaped } from './markup.js';

const PAGE_STYLE = `
:root { --page: #f7f6f3; --card: #fff; --ink: #22252b; --quiet: #6d717a; }
@media (prefers-color-scheme: dark) { :root { --page: #15171b; --card: #1d2025; --ink: #e4e5e8; --quiet: #969ba6; } }
* { box-sizing: border-box; }
body { margin: 0; background: var(--page); color: var(--ink); }`;

/** `body` is HTML, `title` text. */
export const htmlPage = (title: string, style: string, body: string): string => `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<title>${escaped(title)}</title>
<style>${PAGE_STYLE}${style}</style>
</head>
<body>
${body}
</body>
</html>
`;

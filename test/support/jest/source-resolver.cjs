// Resolves imports between the repository's own files to TypeScript sources, so that tests need no build. It derives
// each path directly: Jest's general resolver would search for the same thousand modules again for every test file.
'use strict';

const { existsSync } = require('node:fs');
const { join } = require('node:path');

function sourceOf(request, { basedir, rootDir }) {
  if (request.startsWith('@netreel/')) {
    const [, name, part = 'index'] = request.split('/');
    return join(rootDir, 'packages', name, 'src', `${part}.ts`);
  }
  const isOwn = request.startsWith('.') && request.endsWith('.js') && !basedir.includes('node_modules');
  return isOwn ? join(basedir, `${request.slice(0, -'.js'.length)}.ts`) : undefined;
}

module.exports = (request, options) => {
  const source = sourceOf(request, options);
  return source !== undefined && existsSync(source) ? source : options.defaultResolver(request, options);
};

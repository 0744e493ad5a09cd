// Node's test environment, which deletes a file's temporary folders after the last of its hooks. Jest calls `afterAll`
// hooks in the order of their declaration, so a hook would delete a folder under the servers that later hooks stop.
'use strict';

const { rmSync } = require('node:fs');
const { TestEnvironment } = require('jest-environment-node');

module.exports = class Environment extends TestEnvironment {
  constructor(config, context) {
    super(config, context);
    this.global.temporaryFolders = [];
  }

  deleteTemporaryFolders() {
    for (const folder of this.global.temporaryFolders.splice(0)) rmSync(folder, { recursive: true, force: true });
  }

  async teardown() {
    this.deleteTemporaryFolders();
    await super.teardown();
  }
};

// Where tests run: in one context for all test files of a process, so that they can share modules (kept-modules.cjs).
// After each file the environment variables, the listeners of `process` and jest's own settings are reset.
'use strict';

const { readFileSync } = require('node:fs');
const vm = require('node:vm');
const { startMeasurement } = require('./cpu-time.cjs');
const Environment = require('./environment.cjs');

const CPU_LOG = process.env.TEST_CPU_LOG;
// A jest that a test starts is counted as part of that test.
delete process.env.TEST_CPU_LOG;

const { compileFunction, createContext } = vm;
const compiled = new Map();

/** jest compiles every module again that a test file loads, its own among them. */
function compileOnce(code, names, options) {
  // Others, among them what is tested, compile as ever.
  if (names?.includes('jest') !== true) return compileFunction(code, names, options);
  const { filename, parsingContext } = options;
  let known = compiled.get(filename);
  if (known?.code !== code) {
    known = { code, script: new vm.Script(`(function (${names}) {${code}\n})`, { filename }) };
    compiled.set(filename, known);
  }
  return known.script.runInContext(parsingContext);
}

vm.compileFunction = compileOnce;

/** jest keeps its event handlers and what `jest.setTimeout` and the like were told under such symbols. */
const isOfJest = (symbol) => /^[A-Z_]+$/.test(symbol.description ?? '');

let shared;

class WorkerContext extends Environment {
  /** How many tests and hooks were declared here so far. */
  declarations = 0;

  constructor(config, context) {
    // In Node's usual context an interceptor is asked for every `Math` and `Map`: tests that draw much took twice the
    // time.
    vm.createContext = () => createContext(vm.constants.DONT_CONTEXTIFY);
    try {
      super(config, context);
    } finally {
      vm.createContext = createContext;
    }
    this.isWatching = config.globalConfig.watch || config.globalConfig.watchAll;
  }

  get isShared() {
    return this === shared;
  }

  handleTestEvent({ name }) {
    if (name === 'add_test' || name === 'add_hook') this.declarations++;
  }

  async teardown() {
    this.endMeasurement();
    if (!this.isShared) return super.teardown();
    this.deleteTemporaryFolders();
    const { global } = this;
    for (const symbol of Object.getOwnPropertySymbols(global).filter(isOfJest)) delete global[symbol];
    const { env } = global.process;
    for (const name of Object.keys(env)) delete env[name];
    Object.assign(env, process.env);
    global.process.removeAllListeners();
  }
}

/** Called with `new`. A file that replaces modules or timers has a context of its own, as all have for coverage. */
module.exports = function environmentOf(config, context) {
  const isAlone =
    config.globalConfig.collectCoverage
    || /\bjest\.(mock|doMock|setMock|resetModules|useFakeTimers)\b/.test(readFileSync(context.testPath, 'utf8'));
  const environment = isAlone ? new WorkerContext(config, context) : (shared ??= new WorkerContext(config, context));
  environment.endMeasurement = startMeasurement(CPU_LOG, context.testPath);
  return environment;
};

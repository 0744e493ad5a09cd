// The end of a standard module's evaluation. C++ answers with a promise whose callbacks wait for the simulator's own
// queue. So a second module is evaluated, which imports the first one and tells when its turn has come: V8 sees to the
// order.

import type { Foreign } from './foreign.js';
import type { NodeInternals } from './node.js';
import type { Realm } from './realm.js';

interface Evaluation {
  readonly module: Foreign;
  readonly done: Foreign;
  readonly failed: Foreign;
  isDone: boolean;
}

const WITNESS = "import 'module'; import { tell } from 'told'; tell();";

export class Evaluations {
  private running: Evaluation[] = [];
  private readonly native: Record<string, Foreign>;

  constructor(
    private readonly realm: Realm,
    { binding }: NodeInternals,
  ) {
    this.native = binding('module_wrap') as Record<string, Foreign>;
  }

  /** A promise of the program's for the end of `module`, which is linked. */
  begin(module: Foreign): Foreign {
    let evaluation: Evaluation | undefined;
    const promise = new this.realm.global['Promise']!((done: Foreign, failed: Foreign) => {
      evaluation = { module, done, failed, isDone: false };
    });
    // Not within the promise's own function, or traces would tell of it.
    this.running.push(evaluation!);
    this.evaluate(module, () => {
      evaluation!.isDone = true;
      evaluation!.done();
    });
    this.settle();
    return promise;
  }

  /** Tells of modules that have thrown. Whether there was any. */
  settle(): boolean {
    if (this.running.length === 0) return false;
    const { kErrored } = this.native;
    const before = this.running.filter(({ isDone }) => !isDone);
    this.running = before.filter(({ module }) => module['getStatus']!() !== kErrored);
    for (const each of before) if (!this.running.includes(each)) each.failed(each.module['getError']!());
    return this.running.length < before.length;
  }

  private evaluate(module: Foreign, tell: () => void): void {
    const { realm } = this;
    const ModuleWrap = this.native['ModuleWrap']!;
    const told = new ModuleWrap('node:internal/told', realm.context, ['tell'], function (this: Foreign) {
      this['setExport']!('tell', tell);
    });
    const witness = new ModuleWrap('node:internal/witness', realm.context, WITNESS, 0, 0);
    witness['link']!([module, told]);
    witness['instantiate']!();
    // A rejection has been told by `settle` already.
    witness['evaluate']!(-1, false)['then']!(undefined, () => undefined);
  }
}

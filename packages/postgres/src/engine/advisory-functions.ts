// PostgreSQL's functions for advisory locks, replaced in the module's function table. In PGlite's one session no lock
// conflicts with another, so the replacements first ask a lock table that tells connections apart. They go on to the
// originals, so that `pg_locks` shows what is held.

import type { Complaint } from '../wire/write.js';
import type { PostgresModule } from './emscripten.js';
import type { WasmInstance, WasmTable } from './web-assembly.js';

export interface AdvisoryLock {
  /** One bigint, or two integers. */
  readonly key: readonly bigint[];
  readonly isShared: boolean;
}

/** In milliseconds; 0 for none. */
export interface Timeouts { readonly lockMs: number; readonly statementMs: number }

/** Speaks for the connection whose statement runs. */
export interface LockTable {
  conflicts(lock: AdvisoryLock): boolean;
  /** Returns the error that ends the statement, as PGlite cannot suspend one. */
  blocked(lock: AdvisoryLock, timeouts: Timeouts): Complaint;
  /** Takes a lock that does not conflict, for the session. */
  acquire(lock: AdvisoryLock): void;
  /** False if the connection does not hold it. */
  release(lock: AdvisoryLock): boolean;
  releaseAll(): void;
  /** A transaction has committed, also one inside a procedure. */
  committed(): void;
}

/** A `PGFunction`: from a pointer to its arguments to a Datum. */
type Builtin = (call: number) => bigint;
type Exported = (...given: number[]) => number;

/** Object ids of `pg_proc.dat`, for keys of one and of two numbers. The function for shared locks follows each. */
const OIDS = { lock: [2880, 2886], tryLock: [2882, 2888], unlock: [2884, 2890], transactionLock: [3089, 3093],
  tryTransactionLock: [3091, 3095] } as const;
const UNLOCK_ALL = 2892;
/** Of `FunctionCallInfoBaseData` in 32-bit WebAssembly. */
const ARGUMENTS_AT = 24;
const ARGUMENT_BYTES = 16;
/** Levels of `elog.h`. */
const WARNING = 19;
const ERROR = 21;
/** `XACT_EVENT_COMMIT` of `xact.h`. */
const COMMIT_EVENT = 0;

export class AdvisoryFunctions {
  private readonly exports: Readonly<Record<string, Exported>>;
  private readonly table: WasmTable;
  private readonly originals = new Map<number, Builtin>();
  /** Room for the arguments of a call, or for an `FmgrInfo`. */
  private readonly scratch: number;

  constructor(private readonly module: PostgresModule, { exports }: WasmInstance) {
    this.exports = exports as Record<string, Exported>;
    this.table = exports['__indirect_function_table'] as WasmTable;
    this.scratch = this.exports['malloc']!(ARGUMENTS_AT + 2 * ARGUMENT_BYTES);
  }

  replace(locks: LockTable): void {
    const wait = (lock: AdvisoryLock): void => {
      if (!locks.conflicts(lock)) return;
      this.report(ERROR, locks.blocked(lock,
        { lockMs: this.setting('lock_timeout'), statementMs: this.setting('statement_timeout') }));
    };
    this.replaceEach('lock', (lock) => {
      wait(lock);
      locks.acquire(lock);
    });
    this.replaceEach('tryLock', (lock) => {
      if (locks.conflicts(lock)) return false;
      locks.acquire(lock);
      return true;
    });
    this.replaceEach('unlock', (lock) => {
      if (locks.release(lock)) return true;
      this.report(WARNING,
        { code: '01000', text: `you don't own a lock of type ${lock.isShared ? 'Share' : 'Exclusive'}Lock` });
      return false;
    });
    // A transaction's locks end before another connection has its turn.
    this.replaceEach('transactionLock', (lock) => {
      wait(lock);
      this.call('transactionLock', lock);
    });
    this.replaceEach('tryTransactionLock',
      (lock) => !locks.conflicts(lock) && this.call('tryTransactionLock', lock));
    this.replaceOne(UNLOCK_ALL, () => locks.releaseAll());
    this.exports['RegisterXactCallback']!(
      this.module.addFunction((event) => { if (event === COMMIT_EVENT) locks.committed(); }, 'vip'), 0);
  }

  /** Calls PostgreSQL's own function. */
  call(name: keyof typeof OIDS, { key, isShared }: AdvisoryLock): boolean {
    const memory = new DataView(this.module.HEAPU8.buffer, this.scratch + ARGUMENTS_AT);
    key.forEach((part, index) => memory.setBigInt64(index * ARGUMENT_BYTES, part, true));
    return this.originals.get(OIDS[name][key.length - 1]! + Number(isShared))!(this.scratch) !== 0n;
  }

  private replaceEach(name: keyof typeof OIDS, replacement: (lock: AdvisoryLock) => boolean | void): void {
    OIDS[name].forEach((oid, form) => {
      for (const isShared of [false, true]) {
        this.replaceOne(oid + Number(isShared), (call) => {
          const memory = new DataView(this.module.HEAPU8.buffer, call + ARGUMENTS_AT);
          const key = form === 0 ? [memory.getBigInt64(0, true)]
            : [0, ARGUMENT_BYTES].map((at) => BigInt(memory.getInt32(at, true)));
          return replacement({ key, isShared });
        });
      }
    });
  }

  private replaceOne(oid: number, replacement: (call: number) => boolean | void): void {
    const { module, table, scratch } = this;
    // An `FmgrInfo` begins with the function's place in the table.
    this.exports['fmgr_info']!(oid, scratch);
    const place = new DataView(module.HEAPU8.buffer).getUint32(scratch, true);
    this.originals.set(oid, table.get(place) as Builtin);
    table.set(place, table.get(module.addFunction((call) => (replacement(call) === true ? 1n : 0n), 'jp')));
  }

  private setting(name: string): number {
    const at = this.withText(name, (text) => this.exports['GetConfigOption']!(text, 0, 0));
    const { HEAPU8 } = this.module;
    return Number(String.fromCharCode(...HEAPU8.subarray(at, HEAPU8.indexOf(0, at))));
  }

  /** `ereport`. With `ERROR` it does not return. */
  private report(level: number, { code, text, detail }: Complaint): void {
    const { errstart, errcode, errmsg, errdetail, errfinish } = this.exports;
    if (errstart!(level, 0) === 0) return;
    errcode!([...code].reduceRight((packed, letter) => (packed << 6) + letter.charCodeAt(0) - 0x30, 0));
    const format = (words: string, set: Exported): number =>
      this.withText(words.replaceAll('%', '%%'), (at) => set(at, 0));
    format(text, errmsg!);
    if (detail !== undefined) format(detail, errdetail!);
    errfinish!(0, 0, 0);
  }

  private withText(text: string, use: (at: number) => number): number {
    const stack = this.module.stackSave();
    const result = use(this.module.stringToUTF8OnStack(text));
    this.module.stackRestore(stack);
    return result;
  }
}

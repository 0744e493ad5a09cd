// What operators read: one JSON object a line on stderr. Quiet unless asked, since stdout and calm belong to the user.

import { destination, pino, type Logger } from 'pino';

export type Log = Logger;
export type LogLevel = 'silent' | 'error' | 'warn' | 'info' | 'debug';

/**
 * A logger for the part called `name`; every line carries `fields`. Lines are written synchronously, so that the last
 * one before a crash is there.
 */
export function createLog(name: string, level: LogLevel = 'warn', fields: Readonly<Record<string, string>> = {}): Log {
  // A standby copy keeps the logger, and has another pid.
  const mixin = (): object => ({ pid: process.pid });
  return pino({ name, level, base: fields, mixin }, destination({ fd: 2, sync: true }));
}

// netreel fork RUN --standby: the process of a fork that a console prepares. It takes its orders from that console, and
// becomes the live lab if it gets the order to fork.

import { once } from 'node:events';
import { renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import type { StandbyOrder, StandbyReport } from '@netreel/console';
import { type JournalChoice, type LiveService, Standby, logOf, pathsOfLab, withRun } from '@netreel/lab';
import type { CommandContext } from '../context.js';
import { startFork } from './fork-live.js';
import { greeting, mustBeDown, stayUp } from '../experiment/up.js';

type ForkOrder = Extract<StandbyOrder, { readonly do: 'fork' }>;

/** A standby is a convenience: it gives way before the machine runs out of memory. */
const FREE_BYTES_MIN = 512 * 1024 * 1024;
const REPORT_EVERY_MS = 250;

const report = (message: StandbyReport): Promise<unknown> =>
  new Promise((resolve) => {
    process.send!(message, resolve);
  });

/** `folder` is this process's own, and holds its log. */
export async function forkStandby(
  context: CommandContext,
  reference: string,
  folder: string,
  choice: JournalChoice,
): Promise<void> {
  const clean = (): void => rmSync(folder, { recursive: true, force: true });
  const leave = (): void => {
    clean();
    process.exit();
  };
  const orders: StandbyOrder[] = [];
  process.on('message', (order: StandbyOrder) => orders.push(order)).once('disconnect', leave);
  if (!process.connected) leave();
  let service: LiveService;
  try {
    service = await withRun(
      context.paths,
      choice,
      reference,
      () => undefined,
      async (journal, run) => {
        const standby = await Standby.open(journal, run, folder);
        const { at, lab } = await approachUntilFork(standby, orders);
        // A lab outlives its console.
        process.off('disconnect', leave);
        process.env['NETREEL_LAB'] = lab;
        const forked = lab === '' ? context : { ...context, paths: pathsOfLab(context.paths, lab) };
        await mustBeDown(forked);
        const { past, prepared } = await standby.fork(forked.paths, at);
        renameSync(join(folder, 'log'), logOf(forked.paths, 'live'));
        return startFork(forked, past, '1x', prepared);
      },
    );
    await report({ greeting: await greeting(service.state) });
  } finally {
    clean();
    if (process.connected) process.off('disconnect', leave).disconnect?.();
  }
  await stayUp(context, service);
}

async function approachUntilFork(standby: Standby, orders: StandbyOrder[]): Promise<ForkOrder> {
  let reportedMs = 0;
  const goOn = (): boolean => {
    if (process.availableMemory() < FREE_BYTES_MIN) throw new Error('too little memory is free');
    if (performance.now() - reportedMs > REPORT_EVERY_MS) {
      reportedMs = performance.now();
      void report({ reached: standby.reached });
    }
    return orders.length === 0;
  };
  for (;;) {
    if (orders.length === 0) await once(process, 'message');
    const order = orders.splice(0).at(-1)!;
    if (order.do === 'fork') return order;
    await standby.approach(order.at, goOn);
    if (orders.length === 0) await report({ reached: standby.reached, goal: order.at });
  }
}

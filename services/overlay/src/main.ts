// What spans hosts, in a process of its own: the coordinator, and the router that hosts reach the outside through.

import { canFork, guestRuntimes } from '@netreel/guests';
import { NodeMaker } from '@netreel/host';
import { historyCodec } from '@netreel/protocol';
import { OutsideQueue, failureLog, serveNodes } from '@netreel/runtime';
import { loadConfig } from './config.js';

const runtimes = guestRuntimes();
const maker = new NodeMaker({ runtimes });
const outside = new OutsideQueue();
maker.onOutside = (node, news) => outside.add(node, news);

void serveNodes('overlay', loadConfig, (log) => {
  maker.onFailure = failureLog((text) => log.error(text));
  return {
    become: (machine) => { maker.become(machine); },
    release: (envelope) => maker.release(envelope),
    outside,
    endings: (node) => maker.endings(node),
    hasThreads: () => !canFork(runtimes),
  };
}, historyCodec);

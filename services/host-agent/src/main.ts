// One or more simulated hosts in a process: recovers them from the journal, then lives the windows that the conductor
// grants. In a live lab it also is the Docker engine that clients of its host connect to.

import { NodeMaker } from '@netreel/host';
import { CutOffs, canFork, labGuests } from '@netreel/guests';
import { historyCodec } from '@netreel/protocol';
import { OutsideQueue, failureLog, forkIfTemplate, serveNodes } from '@netreel/runtime';
import { loadConfig } from './config.js';
import { clientsOf } from './docker-clients.js';
import { fetchImages } from './images.js';

const cutOffs = new CutOffs();
const guests = labGuests(cutOffs);
const maker = new NodeMaker(guests);
const outside = new OutsideQueue();
maker.onOutside = (node, news) => outside.add(node, news);

const serve = (): Promise<void> => serveNodes('host-agent', loadConfig, (log) => {
  maker.onFailure = failureLog((text) => log.error(text));
  return {
    become: (machine) => { maker.become(machine); },
    release: (envelope) => maker.release(envelope),
    learn: (commit) => cutOffs.learn(commit),
    outside,
    endings: (node) => maker.endings(node),
    freeWork: (node) => maker.freeWorkOf(node),
    hasThreads: () => !canFork(guests.runtimes),
  };
}, historyCodec, async (context) => {
  maker.notesFreeWork = context.manifest.reportsFreeWork === true;
  await fetchImages(context);
  return clientsOf(context, maker);
});

void forkIfTemplate(async () => (await import('./warm-up.js')).warmUp()).then(serve);

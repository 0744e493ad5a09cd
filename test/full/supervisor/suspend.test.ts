// Before a search forks its process, the real processes of guests are saved and ended. Guests must not notice.

import { canFork, prepareFork } from '@netreel/guests';
import { SECOND } from '@netreel/sim';
import { GuestLab, compiled } from './guest.js';

function lived(meanwhile: () => void) {
  const guests = new GuestLab([compiled('suspended.c')]);
  guests.create('guest', '/app/suspended');
  guests.docker('start guest');
  guests.lab.wait(SECOND);
  meanwhile();
  guests.docker('wait guest');
  return {
    log: guests.docker('logs guest').stdout,
    records: guests.lab.commits.flat().flatMap((each) => each.records),
  };
}

it('keeps memory, its protection, what is shared and the vector registers, and leaves no trace in the history', () => {
  const suspended = lived(() => {
    expect(canFork()).toBe(false);
    prepareFork();
    expect(canFork()).toBe(true);
  });
  expect(suspended.log).toBe('2 3 4 8, 15 16 17, 11 12, signal 11\n');
  expect(suspended).toEqual(lived(() => undefined));
});

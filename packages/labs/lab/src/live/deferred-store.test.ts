import { SECOND } from '@netreel/sim';
import { DeferredStore } from './deferred-store.js';

it('stores a window with an input or an output at once, and others when asked or when they are large', async () => {
  const flush = jest.fn(async () => undefined);
  const recorder = { flush, pendingBytes: 100, pendingNodes: 1 };
  const store = new DeferredStore(recorder);
  const appendsOf = async (act: () => Promise<void>) => {
    flush.mockClear();
    await act();
    return flush.mock.calls.length;
  };
  expect(await appendsOf(() => store.windowEnded(5 * SECOND, false))).toBe(0);
  expect(await appendsOf(() => store.windowEnded(6 * SECOND, true))).toBe(1);
  store.inputAdmitted(7 * SECOND);
  expect(await appendsOf(() => store.windowEnded(7 * SECOND, false))).toBe(1);
  recorder.pendingBytes = 1e6;
  expect(await appendsOf(() => store.windowEnded(10 * SECOND, false))).toBe(1);
  expect(await appendsOf(() => store.store())).toBe(1);
});

it('reports a failed append with the next window', async () => {
  const store = new DeferredStore({
    pendingBytes: 0,
    pendingNodes: 0,
    flush: () => Promise.reject(new Error('the disk is full')),
  });
  await store.store().catch(() => undefined);
  await expect(store.windowEnded(5 * SECOND, false)).rejects.toThrow('the disk is full');
});

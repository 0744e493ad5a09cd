// Places where SCAN and its kind stopped. A place is a living iterator of the collection, so that whatever is there
// from the first call to the last is seen, however much comes and goes meanwhile.

interface Place { readonly cursor: number; readonly of: object; readonly iterator: Iterator<unknown> }

const PLACES_MAX = 1024;

export class Cursors {
  private readonly places: (Place | undefined)[] = [];
  private next = 0;

  /** Goes on at `cursor`; a place that is forgotten is found again by counting. */
  open<T>(of: object, cursor: number, begin: () =>
    Iterator<T>): { readonly iterator: Iterator<T>; readonly seen: number } {
    const place = this.places[cursor % PLACES_MAX];
    const seen = Math.floor(cursor / PLACES_MAX);
    if (cursor !== 0 && place?.cursor === cursor && place.of === of) {
      this.places[cursor % PLACES_MAX] = undefined;
      return { iterator: place.iterator as Iterator<T>, seen };
    }
    const iterator = begin();
    for (let passed = 0; passed < seen; passed++) if (iterator.next().done === true) break;
    return { iterator, seen };
  }

  /** The cursor of a place after so many members. */
  keep(of: object, iterator: Iterator<unknown>, seen: number): number {
    const slot = this.next;
    this.next = (this.next + 1) % PLACES_MAX;
    const cursor = seen * PLACES_MAX + slot;
    this.places[slot] = { cursor, of, iterator };
    return cursor;
  }
}

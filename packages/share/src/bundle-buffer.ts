// The memory of a bundle that is being read. Files are read straight to their place in it: a buffer for each, and a
// copy of all at the end, would take twice the memory, and most of the time.

const GROWTH = 1.25;

export class BundleBuffer {
  /** Bytes of the files that have their place. */
  length = 0;
  private bytes: Buffer | undefined = undefined;

  /** `expectedBytes` may be generous: pages that are never written cost nothing. */
  constructor(private readonly expectedBytes: number) {}

  /** Room for `size` bytes. It is valid until the next call. */
  at(start: number, size: number): Buffer {
    const end = start + size;
    if (this.bytes === undefined || end > this.bytes.length) {
      const larger = Buffer.allocUnsafeSlow(end <= this.expectedBytes ? this.expectedBytes : Math.ceil(end * GROWTH));
      this.bytes?.copy(larger);
      this.bytes = larger;
    }
    return this.bytes.subarray(start, end);
  }

  /** The whole bundle. Call it once. */
  behind(head: Uint8Array): Uint8Array {
    const bundle = this.at(0, head.length + this.length);
    bundle.copyWithin(head.length, 0, this.length).set(head);
    return bundle;
  }
}

// Broadcasts that were sent equally often, the newest last. A host has thousands for minutes, and a list that is pushed
// to keeps room for half as many more: this one for an eighth.

const ROOM = 16;

export class RetransmitBucket<N> {
  length = 0;
  private queue: (N | undefined)[] = [];

  push(broadcast: N): void {
    if (this.length === this.queue.length) this.resize();
    this.queue[this.length++] = broadcast;
  }

  pop(): N | undefined {
    if (this.length === 0) return undefined;
    const broadcast = this.queue[--this.length];
    this.queue[this.length] = undefined;
    if (this.length + ROOM < this.queue.length >> 1) this.resize();
    return broadcast;
  }

  drop(broadcast: N): void {
    const place = this.queue.indexOf(broadcast);
    if (place < 0) return;
    this.queue.copyWithin(place, place + 1);
    this.queue[--this.length] = undefined;
  }

  private resize(): void {
    const next = new Array<N | undefined>(this.length + (this.length >> 3) + ROOM);
    for (let place = 0; place < this.length; place++) next[place] = this.queue[place];
    this.queue = next;
  }
}

// Binding a port of this machine's loopback, for both families, as programs that ask for `localhost` may use either.

/** A listener that can be bound, of TCP or UDP. */
export interface Bindable {
  bind(port: number, address: string): Promise<number>;
  close(): void;
}

export interface Bound<L> {
  readonly port: number;
  readonly listeners: readonly L[];
  /** Why it is another port than the one that was wanted. */
  readonly why: string | undefined;
}

const ATTEMPTS = 10;

/** Binds the first port of a list that it can, or else one that is free. */
export async function bindLoopback<L extends Bindable>(wanted: readonly number[], make: () => L): Promise<Bound<L>> {
  let why: string | undefined;
  for (let attempt = 0; ; attempt++) {
    try {
      return { ...await bindBoth(wanted[attempt] ?? 0, make), why };
    } catch (error) {
      const reason = reasonOf(error as NodeJS.ErrnoException, wanted[attempt] ?? 0);
      if (reason === undefined || attempt === ATTEMPTS) throw error;
      why ??= reason;
    }
  }
}

async function bindBoth<L extends Bindable>(wanted: number, make: () => L): Promise<Omit<Bound<L>, 'why'>> {
  const first = make();
  const port = await first.bind(wanted, '127.0.0.1');
  const second = make();
  try {
    await second.bind(port, '::1');
    return { port, listeners: [first, second] };
  } catch (error) {
    second.close();
    // A machine without IPv6.
    if (reasonOf(error as NodeJS.ErrnoException, port) === undefined) return { port, listeners: [first] };
    first.close();
    throw error;
  }
}

function reasonOf({ code }: NodeJS.ErrnoException, port: number): string | undefined {
  if (code === 'EADDRINUSE') return `port ${port} is taken`;
  return code === 'EACCES' ? `port ${port} is privileged` : undefined;
}

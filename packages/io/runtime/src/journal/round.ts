// A round is one append for each node that has commits waiting. Each append has a fixed cost and is compressed alone,
// so a round grows with the number of its nodes.

export const APPEND_BYTES = 64 * 1024;
const ROUND_BYTES_MIN = 2 * 1024 * 1024;

/** The size at which the waiting commits of so many nodes are stored. */
export const roundBytes = (nodes: number): number => Math.max(ROUND_BYTES_MIN, nodes * APPEND_BYTES);

// The types of `netreel/assert`. The message names an assertion, so it is a constant; values go into `details`.

/** The condition must be true each time. */
export function always(condition: unknown, message: string, details?: unknown): void;
/** The same, for code that no run has to reach. */
export function alwaysOrUnreachable(condition: unknown, message: string, details?: unknown): void;
/** The condition should be true at least once in a search. */
export function sometimes(condition: unknown, message: string, details?: unknown): void;
/** Some run of a search should get here. */
export function reachable(message: string, details?: unknown): void;
/** No run may get here. */
export function unreachable(message: string, details?: unknown): void;

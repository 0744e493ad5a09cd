export const HOSTS_MAX = 10_000;
/** With a coordinator every host lists every other one from the start, so memory grows with the square of this. */
export const COORDINATED_HOSTS_MAX = 2_000;

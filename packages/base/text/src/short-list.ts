// A list of names for a message.

const NAMES_MAX = 3;
const CHOICES_MAX = 8;

/** Such as `a, b, c and 2 more`. */
export const shortList = (names: readonly string[]): string => cutList(names, NAMES_MAX);

/** The valid names in a message about an unknown one. A lab may have thousands of hosts, so this list is cut too. */
export const choices = (names: readonly string[]): string => cutList(names, CHOICES_MAX);

const cutList = (names: readonly string[], most: number): string =>
  names.slice(0, most).join(', ') + (names.length > most ? ` and ${names.length - most} more` : '');

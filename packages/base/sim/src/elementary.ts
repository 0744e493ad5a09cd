// Logarithm, exponential and square root from the four basic operations, which IEEE 754 rounds alike on every machine.
// ECMAScript lets the last digits of Math's functions differ. Arguments must be finite.

const LN_2 = 0.693_147_180_559_945_3;
/** Each series has reached the precision of a double by then. */
const TERMS = 18;

/** Of a positive number, by the series of 2 artanh((x - 1) / (x + 1)) near 1. */
export function naturalLog(value: number): number {
  let [rest, twos] = [value, 0];
  for (; rest > 1.5; twos++) rest /= 2;
  for (; rest < 0.75; twos--) rest *= 2;
  const ratio = (rest - 1) / (rest + 1);
  let sum = 0;
  for (let term = TERMS; term >= 0; term--) sum = sum * ratio * ratio + 1 / (2 * term + 1);
  return twos * LN_2 + 2 * ratio * sum;
}

/** By Taylor's series near 0. */
export function exponential(power: number): number {
  const twos = Math.round(power / LN_2);
  const rest = power - twos * LN_2;
  let result = 1;
  for (let term = TERMS; term > 0; term--) result = 1 + (result * rest) / term;
  for (let count = Math.abs(twos); count > 0; count--) result *= twos > 0 ? 2 : 0.5;
  return result;
}

/** By Newton's method, which falls towards the root from above. */
export function squareRoot(value: number): number {
  if (value === 0) return 0;
  let [root, next] = [Infinity, Math.max(1, value)];
  while (next < root) [root, next] = [next, (next + value / next) / 2];
  return root;
}

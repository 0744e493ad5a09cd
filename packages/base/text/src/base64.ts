// Base64 (RFC 4648) as lenient programs read it. Each has its own rule for other letters.

export const NO_BASE64_DIGIT = /[^A-Za-z\d+/]/gu;

/** Of digits without padding. A last digit that completes no byte is dropped, where the standard's decoder throws. */
export const bytesOfDigits = (digits: string): Uint8Array =>
  Uint8Array.fromBase64(digits.length % 4 === 1 ? digits.slice(0, -1) : digits);

// Bytes as a string with one character for each. Such strings are joined without copying, and written in one call.

export function latin1Of(bytes: Uint8Array): string {
  return (Buffer.isBuffer(bytes) ? bytes : Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length))
    .toString('latin1');
}

// Names and logs come from simulated programs and from other people's recordings. Printed as they are, their control
// characters would command the user's terminal.

/** All control characters but tab and line feed; a carriage return only where no line feed follows. */
const CONTROL = /(?![\t\n]|\r\n)\p{Cc}/gu;

/** `text` with its control characters written as JSON writes them, such as `\u001b`. */
export function visible(text: string): string {
  return text.replace(CONTROL, (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`);
}

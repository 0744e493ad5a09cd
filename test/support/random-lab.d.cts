// The types of the random labs, for the tests in TypeScript.

export function randomLab(seed: number): {
  engine: string;
  lines: string[];
  questions: { host: string; from: string; target: string; line: string }[];
};

const atMost = (count, lab) =>
  lab.hosts().some(({ tables }) => tables.engine.containers.size > count) ? `over ${count} containers` : undefined;

export const atMostOne = (lab) => atMost(1, lab);
export const atMostTwo = (lab) => atMost(2, lab);

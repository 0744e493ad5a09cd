// The model of the store's queue.
exports.initial = [];

exports.step = (queue, { type, value }) => {
  if (type === 'enqueue') return { state: [...queue, value] };
  return { state: queue.slice(1), result: queue[0] ?? null };
};

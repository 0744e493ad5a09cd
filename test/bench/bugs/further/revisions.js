// The revision of an etcd with one key: each change raises it by one, and each response has it.

exports.initial = { revision: 1, exists: false };

exports.step = (before, { type }) => {
  const isChange = type === 'put' || (type === 'delete' && before.exists);
  const state = isChange ? { revision: before.revision + 1, exists: type === 'put' } : before;
  return { state, result: state.revision };
};

// What clients leave out of the settings of streams and consumers, as nats-server fills it in.

import { MINUTE, SECOND } from '@netreel/sim';
import type { ConsumerConfig } from './consumer.js';
import type { StreamConfig } from './stream.js';

type Given = Readonly<Record<string, unknown>>;

export function streamConfig(given: Given, name: string): StreamConfig {
  const { subjects = [name], retention = 'limits', storage = 'file', discard = 'old', max_age: age = 0 } = given;
  const limit = (key: string): number => Number(given[key] ?? 0) || -1;
  const window = Number(given['duplicate_window'] ?? 0) || 2 * MINUTE;
  return { ...given, name, subjects: subjects as readonly string[], retention: retention as StreamConfig['retention'],
    max_consumers: limit('max_consumers'), max_msgs: limit('max_msgs'), max_bytes: limit('max_bytes'),
      max_age: Number(age),
    max_msgs_per_subject: limit('max_msgs_per_subject'), max_msg_size: limit('max_msg_size'),
    discard: discard as StreamConfig['discard'], storage: storage as StreamConfig['storage'], num_replicas: 1,
    duplicate_window: Number(age) > 0 ? Math.min(window, Number(age)) : window,
    allow_direct: given['allow_direct'] === true, mirror_direct: false, sealed: false,
    deny_delete: given['deny_delete'] === true, deny_purge: given['deny_purge'] === true,
    allow_rollup_hdrs: given['allow_rollup_hdrs'] === true };
}

export function consumerConfig(given: Given, name: string): ConsumerConfig {
  const policy = (given['ack_policy'] ?? 'none') as ConsumerConfig['ack_policy'];
  const isPushed = given['deliver_subject'] !== undefined;
  return { ...given, name, deliver_policy: (given['deliver_policy'] ?? 'all') as ConsumerConfig['deliver_policy'],
    ack_policy: policy, ack_wait: Number(given['ack_wait'] ?? 0) || 30 * SECOND,
    max_deliver: Number(given['max_deliver'] ?? 0) || -1, replay_policy: 'instant',
    max_waiting: isPushed ? 0 : Number(given['max_waiting'] ?? 0) || 512,
    max_ack_pending: policy === 'none' ? 0 : Number(given['max_ack_pending'] ?? 0) || 1000, num_replicas: 0 };
}

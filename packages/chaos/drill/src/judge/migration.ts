// What a remedy needs on a system that already runs, and the warnings that several rules share.

/** A step beside the change of the Compose file. `project` turns these into commands. */
export type Migration = { readonly service: string } & MigrationKind;

type MigrationKind =
  /** The present files of these folders go into their volumes. `newVolumes` has their keys, if all are new. */
  | { readonly kind: 'copy'; readonly folders: readonly string[]; readonly newVolumes?: readonly string[] }
  /** Redis writes its append-only file before it restarts. `client` is the program that asks it to. */
  | { readonly kind: 'append-only'; readonly client: string }
  /** The present host name is kept in this variable of the Compose file. */
  | { readonly kind: 'hostname'; readonly variable: string }
  /** The networks with these keys are created anew. */
  | { readonly kind: 'networks'; readonly keys: readonly string[] }
  /** The service is restarted after the deployment. */
  | { readonly kind: 'restart' };

/** Whether the service's data is lost without it. */
export const keepsData = ({ kind }: Migration): boolean => kind !== 'networks' && kind !== 'restart';

export const CAUTIONS = {
  volume:
    'A new volume or folder starts without the present data, and a new container discards the files of the old '
    + 'one. Copy the data first.',
  appendOnly:
    'Redis starts empty if `appendonly yes` is new and it has only a snapshot. Let it write its log first, with '
    + '`CONFIG SET appendonly yes`.',
  hostname: 'Under another host name the server begins an empty data folder. Keep the name that its container has now.',
  network:
    'A network gets other addresses only if it is recreated. Stop the project and remove the network, '
    + 'but do without '
    + '`docker compose down`, after which anonymous volumes start empty.',
  address: 'The server gets another address, which its running clients do not follow. Restart them afterwards.',
  savedAddresses:
    "Members that have saved each other's addresses may not meet again if all move at once. Take a backup, and where "
    + 'you can, give each the address that it has now.',
  localVolumes:
    'A task starts with empty local volumes on every other node. Move its data to shared storage before you let it '
    + 'run there.',
  members:
    'A member starts empty on a new volume or under a new host name, and may then empty the others. Take a backup. '
    + 'Change one follower at a time, wait until it has caught up, and fail over before you change the leader.',
  queues:
    'Some servers replicate a queue only if it is declared anew, and deleting it drops its messages. Let it '
    + 'drain first.',
  newMembers:
    'A new member must join the present group. If it starts as a leader or bootstraps, its empty data may replace '
    + 'yours. Take a backup first.',
} as const;

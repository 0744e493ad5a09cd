// Changes of one host's copy of the eventually consistent half. `node` is a node's index: whom the row is about.

import { defineRecords, type RecordOf, type RowShape } from '@netreel/sim';

/** The protobuf form of a `TableEntry`. Fields are in the order of the keys of the engine's objects. */
export const ENTRY_SHAPE: RowShape = {
  name: 'TableEntry',
  fields: {
    table: 'text',
    key: 'hex',
    node: 'int',
    lamport: 'int',
    value: [
      { name: 'Peer', fields: { address: 'ipv4', mac: 'mac', vtep: 'ipv4' } },
      { name: 'PeerOverIpv6', fields: { address: 'ipv4', mac: 'mac', vtep: 'ipv4', vtep6: 'text' } },
      {
        name: 'Endpoint',
        fields: {
          name: 'text',
          names: 'texts',
          address: 'ipv4',
          vip: 'ipv4',
          vipNames: 'texts',
          service: 'text',
          ports: 'texts',
          disabled: 'flag',
        },
      },
    ],
    goneAt: 'ns',
    print: 'int',
  },
};

export const gossipEvents = defineRecords({
  /** The node is on the network. `address`: where its tunnel ends (VTEP). */
  NetworkPeerJoined: { number: 270, fields: { network: 'text', node: 'int', address: 'ipv4', lamport: 'int' } },
  /**
   * It is not any more, and its entries go with it. `forged`: they stay, as if the node had deleted each at the moment
   * at which it wrote it.
   */
  NetworkPeerLeft: { number: 271, fields: { network: 'text', node: 'int', lamport: 'int', leftAt: 'ns',
    forged: 'flag' } },
  /** As older versions recorded an endpoint of which they heard: address and names in one. */
  PeerEndpointLearned: {
    number: 272,
    fields: { network: 'text', endpoint: 'text', node: 'int', name: 'text', names: 'texts', address: 'ipv4', mac: 'mac',
      vtep: 'ipv4', lamport: 'int', vip: 'ipv4', vipNames: 'texts' },
  },
  PeerEndpointForgotten: {
    number: 273,
    fields: { network: 'text', endpoint: 'text', node: 'int', lamport: 'int', forgottenAt: 'ns' },
  },
  PeerEndpointReaped: { number: 274, fields: { network: 'text', endpoint: 'text' } },
  /** What is known of a node that left the network long ago goes. */
  NetworkPeerReaped: { number: 275, fields: { network: 'text', node: 'int' } },
  /** This host left the network and keeps no entries of others. */
  NetworkRowsDropped: { number: 276, fields: { network: 'text' } },

  /** This host takes part in the gossip of some hosts. `members`: indexes of those that it knows of from the start. */
  GossipClusterEntered: { number: 1200, fields: { incarnation: 'int', members: 'ints', bootstrap: 'ints' } },
  GossipClusterLeft: { number: 1201, fields: {} },
  /** Another host, or this one, is alive, suspect, dead or left. */
  MemberStateChanged: { number: 1202, fields: { node: 'int', state: 'text', incarnation: 'int', since: 'ns' } },
  /** It did not come back for a day: nothing of it is kept. */
  MemberForgotten: { number: 1203, fields: { node: 'int' } },
  /** `entries`: TableEntry[], new or newer than those that stood there. `unnoticed`: those who watch are not told. */
  TableEntriesWritten: { number: 1204, fields: { network: 'text', entries: 'json', unnoticed: 'flag' },
    rows: { field: 'entries', shape: ENTRY_SHAPE } },
  /** Tombstones that were due until `until` are gone. */
  TombstonesReaped: { number: 1205, fields: { network: 'text', until: 'ns' } },
  /** A host failed, and with it went all that it wrote, and on which networks it was. */
  MemberRowsDropped: { number: 1206, fields: { node: 'int' } },
});

export type GossipEvent = RecordOf<typeof gossipEvents>;

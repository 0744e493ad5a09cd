// The protobuf form of a `TableEntry`. Fields stand in the order of the keys of the objects that the engine makes.

import type { RowShape } from '@netreel/sim';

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

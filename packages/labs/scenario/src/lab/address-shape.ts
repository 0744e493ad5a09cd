// Addresses and subnets as a scenario writes them.

import { plainSpelling } from '@netreel/text';
import {
  formatCidr,
  isLoopbackIpv4,
  inSubnet6,
  networkOf,
  networkOf6,
  parseCidr,
  parseCidr6,
  parseIpv4,
} from '@netreel/wire';
import { z } from 'zod';
import { text } from '../values.js';

/** An address, with the prefix length of its subnet if the file gives one. */
export interface WrittenAddress {
  readonly address: number;
  readonly prefix?: number;
}

const FIRST_UNICAST = 0x0100_0000;
const FIRST_MULTICAST = 0xe000_0000;

export const address = text.transform((given, context): WrittenAddress => {
  const plain = plainSpelling(given);
  const bare = parseIpv4(plain);
  const read: WrittenAddress | undefined = bare === undefined ? parseCidr(plain) : { address: bare };
  const { prefix = 24 } = read ?? {};
  const problem =
    read === undefined
      ? 'is not an IPv4 address; expected for example 10.1.2.3 or 10.1.2.3/24'
      : read.address < FIRST_UNICAST || read.address >= FIRST_MULTICAST || isLoopbackIpv4(read.address)
        ? 'is a loopback, multicast or reserved address'
        : prefix < 8 || prefix > 30
          ? 'needs a prefix length from 8 to 30'
          : undefined;
  if (problem === undefined) return read!;
  context.addIssue({ code: 'custom', message: `${JSON.stringify(given)} ${problem}` });
  return z.NEVER;
});

export const bareAddress = address
  .refine(({ prefix }) => prefix === undefined, 'write the address without a /')
  .transform((read) => read.address);

export const addressWithPrefix = address
  .refine(({ prefix }) => prefix !== undefined, 'add a prefix length: /24')
  .transform((read) => ({ address: read.address, prefix: read.prefix! }));

export const subnet = addressWithPrefix.superRefine((read, context) => {
  const network = networkOf(read.address, read.prefix);
  if (network === read.address) return;
  context.addIssue({ code: 'custom', message: `host bits are set; the subnet is ${formatCidr(network, read.prefix)}` });
});

/** A /64 of global or unique local addresses, as its first address. */
export const subnet6 = text.transform((given, context): string => {
  const read = parseCidr6(plainSpelling(given));
  const problem =
    read?.prefix !== 64
      ? 'is not an IPv6 subnet of 64 bits, such as 2001:db8:1::/64'
      : !inSubnet6(read.address, '2000::', 3) && !inSubnet6(read.address, 'fc00::', 7)
        ? 'is neither global nor unique local'
        : networkOf6(read.address, 64) !== read.address
          ? `has host bits set; the subnet is ${networkOf6(read.address, 64)}/64`
          : undefined;
  if (problem === undefined) return read!.address;
  context.addIssue({ code: 'custom', message: `${JSON.stringify(given)} ${problem}` });
  return z.NEVER;
});

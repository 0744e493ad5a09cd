// The root certificate of a cluster as a client shows it: one in form (RFC 5280, a P-256 key, PEM), drawn from the
// cluster's identity. Nodes of a lab do not use it: nobody has its key, and its signature says nothing.

import { hexId, type SimTime } from '@netreel/sim';
import { rfc3339 } from '../time.js';

const SEQUENCE = 0x30;
const INTEGER = 0x02;
const BIT_STRING = 0x03;
const OCTET_STRING = 0x04;
const OBJECT = 0x06;
const TEXT = 0x13;
const SET = 0x31;
const UTC_TIME = 0x17;

const COMMON_NAME = '550403';
const EC_PUBLIC_KEY = '2a8648ce3d0201';
const PRIME256 = '2a8648ce3d030107';
const ECDSA_SHA256 = '2a8648ce3d040302';
/** The curve's own base point: some point has to be there that lies on it. */
const POINT = '046b17d1f2e12c4247f8bce6e563a440f277037d812deb33a0f4a13945d898c296' +
  '4fe342e2fe1a7f9b8ee7eb4a7c0f9e162bce33576b315ececbb6406837bf51f5';
const ROOT_YEARS = 20;
const LINE = 64;

export interface RootCertificate {
  readonly TrustRoot: string;
  readonly CertIssuerSubject: string;
  readonly CertIssuerPublicKey: string;
}

/** `identity` names the cluster and which of its roots it is. */
export function rootCertificate(identity: string, createdAt: SimTime): RootCertificate {
  const drawn = (part: string, digits: number): string => hexId(0xca, `${identity}/${part}`, digits);
  const positive = (hex: string): number[] => der(INTEGER, bytesOf(hex));
  const algorithm = der(SEQUENCE, der(OBJECT, bytesOf(ECDSA_SHA256)));
  const name = der(SEQUENCE, der(SET, der(SEQUENCE, [...der(OBJECT, bytesOf(COMMON_NAME)),
    ...der(TEXT, [...'swarm-ca'].map((letter) => letter.charCodeAt(0)))])));
  const key = der(SEQUENCE, [
    ...der(SEQUENCE, [...der(OBJECT, bytesOf(EC_PUBLIC_KEY)), ...der(OBJECT, bytesOf(PRIME256))]),
    ...der(BIT_STRING, [0, ...bytesOf(POINT)]),
  ]);
  const body = der(SEQUENCE, [
    ...der(0xa0, der(INTEGER, [2])), ...positive(`1${drawn('serial', 37)}`), ...algorithm, ...name,
    ...der(SEQUENCE, [...moment(createdAt, 0), ...moment(createdAt, ROOT_YEARS)]), ...name, ...key,
    ...der(0xa3, der(SEQUENCE, extensions(drawn('key', 40)))),
  ]);
  const signature = der(SEQUENCE, [...positive(`1${drawn('r', 63)}`), ...positive(`1${drawn('s', 63)}`)]);
  const signed = der(SEQUENCE, [...body, ...algorithm, ...der(BIT_STRING, [0, ...signature])]);
  const text = Uint8Array.from(signed).toBase64();
  const lines = text.match(new RegExp(`.{1,${LINE}}`, 'g')) ?? [];
  return { TrustRoot: `-----BEGIN CERTIFICATE-----\n${lines.join('\n')}\n-----END CERTIFICATE-----\n`,
    CertIssuerSubject: Uint8Array.from(name).toBase64(), CertIssuerPublicKey: Uint8Array.from(key).toBase64() };
}

/** Signs certificates and lists, is an authority, and has this key's identifier. */
function extensions(keyIdentifier: string): number[] {
  const extension = (id: string, value: readonly number[], critical = true): number[] => der(SEQUENCE,
    [...der(OBJECT, bytesOf(id)), ...(critical ? [0x01, 0x01, 0xff] : []), ...der(OCTET_STRING, value)]);
  return [...extension('551d0f', der(BIT_STRING, [1, 0x06])), ...extension('551d13', der(SEQUENCE, [0x01, 0x01, 0xff])),
    ...extension('551d0e', der(OCTET_STRING, bytesOf(keyIdentifier)), false)];
}

/** UTCTime: `YYMMDDhhmmssZ`. */
function moment(at: SimTime, laterYears: number): number[] {
  const [, year = '', rest = ''] = /^\d\d(\d\d)-(.{14})/.exec(rfc3339(at)) ?? [];
  const years = String((Number(year) + laterYears) % 100).padStart(2, '0');
  return der(UTC_TIME, [...`${years}${rest.replace(/\D/g, '')}Z`].map((letter) => letter.charCodeAt(0)));
}

/** Tag, length, value (X.690). */
function der(tag: number, value: readonly number[]): number[] {
  const { length } = value;
  const size = length < 0x80 ? [length] : length < 0x100 ? [0x81, length] : [0x82, length >> 8, length & 0xff];
  return [tag, ...size, ...value];
}

function bytesOf(hex: string): number[] {
  return (hex.match(/../g) ?? []).map((pair) => parseInt(pair, 16));
}

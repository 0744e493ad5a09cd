// What follows from what `node:crypto` is given, and what comes back from where it went.
'use strict';

const crypto = require('node:crypto');
const { promisify } = require('node:util');
const { report, pair, ca } = require('./report.cjs');

const data = Buffer.from('some data');
const key = Buffer.alloc(32, 1);
const { subtle } = crypto.webcrypto;
const keys = Object.fromEntries(
  [['ec', { namedCurve: 'P-256' }], ['rsa', { modulusLength: 1024 }], ['ed25519']].map(([type, options]) => [
    type,
    crypto.generateKeyPairSync(type, options),
  ]),
);

function sealed(name) {
  const cipher = crypto.createCipheriv(name, key, Buffer.alloc(12));
  const text = cipher.update(data, undefined, 'hex') + cipher.final('hex');
  return [text, cipher.getAuthTag().toString('hex')];
}

report({
  'hashes': () =>
    ['md5', 'sha1', 'sha512', 'sha3-256'].map((name) => crypto.createHash(name).update(data).digest('hex').slice(0, 8)),
  'an HMAC': () => crypto.createHmac('sha256', key).update(data).digest('base64'),
  'scrypt': async () => (await promisify(crypto.scrypt)('password', 'salt', 16)).toString('hex'),
  'PBKDF2': async () => (await promisify(crypto.pbkdf2)('password', 'salt', 1000, 16, 'sha256')).toString('hex'),
  'HKDF': () => Buffer.from(crypto.hkdfSync('sha256', key, 'salt', 'info', 16)).toString('hex'),
  'ciphers': () => ['aes-256-gcm', 'chacha20-poly1305'].map(sealed),
  'signatures': () =>
    Object.entries(keys).map(([type, { privateKey, publicKey }]) => {
      const hash = type === 'ed25519' ? null : 'sha256';
      return crypto.verify(hash, data, publicKey, crypto.sign(hash, data, privateKey));
    }),
  'a signature of something else': () =>
    crypto.verify('sha256', key, keys.ec.publicKey, crypto.sign('sha256', data, keys.ec.privateKey)),
  'RSA there and back': () =>
    crypto.privateDecrypt(keys.rsa.privateKey, crypto.publicEncrypt(keys.rsa.publicKey, data)).toString(),
  'keys as objects': () => [
    keys.ec.publicKey.type,
    keys.ec.publicKey.asymmetricKeyDetails,
    keys.ec.publicKey instanceof crypto.KeyObject,
    crypto.createSecretKey(key).export().equals(key),
  ],
  'a shared secret': () => {
    const [one, other] = [crypto.createECDH('secp256k1'), crypto.createECDH('secp256k1')];
    one.generateKeys();
    other.generateKeys();
    return one.computeSecret(other.getPublicKey()).equals(other.computeSecret(one.getPublicKey()));
  },
  'a certificate': () => {
    const certificate = new crypto.X509Certificate(pair('local').cert);
    return [
      certificate.subject,
      certificate.subjectAltName,
      certificate.serialNumber,
      certificate.checkHost('localhost'),
      certificate.verify(new crypto.X509Certificate(ca).publicKey),
      Buffer.isBuffer(certificate.raw),
      certificate.toLegacyObject().issuer.CN,
      certificate.publicKey.asymmetricKeyType,
    ];
  },
  'Web Crypto': async () => {
    const secret = await subtle.importKey('raw', key, 'AES-GCM', true, ['encrypt', 'decrypt']);
    const algorithm = { name: 'AES-GCM', iv: Buffer.alloc(12) };
    const closed = await subtle.encrypt(algorithm, secret, data);
    const made = await subtle.generateKey({ name: 'HMAC', hash: 'SHA-256' }, false, ['sign', 'verify']);
    const signed = await subtle.sign('HMAC', made, data);
    return [
      Buffer.from(closed).toString('hex'),
      Buffer.from(await subtle.decrypt(algorithm, secret, closed)).toString(),
      await subtle.verify('HMAC', made, signed, data),
      made.extractable,
      made.usages,
      closed instanceof ArrayBuffer,
      Buffer.from(await subtle.digest('SHA-256', data))
        .toString('hex')
        .slice(0, 8),
    ];
  },
  'a Web Crypto key that cannot be': () => subtle.importKey('raw', Buffer.alloc(3), 'AES-GCM', true, ['encrypt']),
  'an unknown hash': () => crypto.createHash('md17'),
  'a wrong tag': () => {
    const decipher = crypto.createDecipheriv('aes-256-gcm', key, Buffer.alloc(12));
    decipher.setAuthTag(Buffer.alloc(16));
    return decipher.update(data, undefined, 'hex') && decipher.final('hex');
  },
  'a key in no form': () => crypto.createPrivateKey('nothing'),
});

// Everything in `node:crypto` that draws.
'use strict';

const crypto = require('node:crypto');
const { promisify } = require('node:util');
const { report } = require('./report.cjs');

const data = Buffer.from('data');
const shortened = (bytes) => Buffer.from(bytes).toString('base64').slice(-24);
const publicKey = ({ publicKey: key }) => shortened(key.export({ type: 'spki', format: 'der' }));
const curve = { namedCurve: 'P-256' };
const { subtle } = crypto.webcrypto;

report({
  'bytes': () => crypto.randomBytes(8).toString('hex'),
  'bytes later': async () => (await promisify(crypto.randomBytes)(8)).toString('hex'),
  'a number': () => crypto.randomInt(1_000_000),
  'a UUID': () => crypto.randomUUID(),
  'an EC key': () => publicKey(crypto.generateKeyPairSync('ec', curve)),
  'an EC key later': async () => publicKey(await promisify(crypto.generateKeyPair)('ec', curve)),
  'an RSA key': () => publicKey(crypto.generateKeyPairSync('rsa', { modulusLength: 2048 })),
  'a key for Ed25519': () => publicKey(crypto.generateKeyPairSync('ed25519')),
  'a secret key': () => shortened(crypto.generateKeySync('hmac', { length: 100_000 }).export()),
  'a signature': () => shortened(crypto.sign('sha256', data, crypto.generateKeyPairSync('ec', curve).privateKey)),
  'a signature by an object': () =>
    shortened(crypto.createSign('sha256').update(data).sign(crypto.generateKeyPairSync('ec', curve).privateKey)),
  'an encrypted text': () => {
    const { publicKey: key } = crypto.generateKeyPairSync('rsa', { modulusLength: 1024 });
    return shortened(crypto.publicEncrypt(key, data));
  },
  'an encrypted key': () =>
    crypto
      .generateKeyPairSync('ec', {
        ...curve,
        privateKeyEncoding: { type: 'pkcs8', format: 'pem', cipher: 'aes-256-cbc', passphrase: 'x' },
        publicKeyEncoding: { type: 'spki', format: 'pem' },
      })
      .privateKey.slice(-60, -40),
  'ECDH': () => shortened(crypto.createECDH('prime256v1').generateKeys()),
  'Diffie-Hellman': () => shortened(crypto.getDiffieHellman('modp14').generateKeys()),
  'a prime': () => String(crypto.generatePrimeSync(64, { bigint: true })),
  "a prime of one's own": () => crypto.createDiffieHellman(512).getPrime('hex'),
  'Web Crypto': async () => {
    const key = await subtle.generateKey({ name: 'ECDSA', ...curve }, true, ['sign', 'verify']);
    const signature = await subtle.sign({ name: 'ECDSA', hash: 'SHA-256' }, key.privateKey, data);
    return [(await subtle.exportKey('jwk', key.publicKey)).x, shortened(signature)];
  },
  'random values': () => crypto.webcrypto.getRandomValues(new Uint32Array(2)).join(' '),
  'a ticket key': () => {
    const server = require('node:tls').createServer();
    return shortened(server.getTicketKeys());
  },
});

// Computes one-time codes as an authenticator app does.
import { createHmac } from 'node:crypto';

/** The current code of RFC 6238, as an authenticator app computes it. @param {string} secret in base32 */
export function codeOf(secret) {
  const bits = [...secret.replaceAll(' ', '')].map(letter => 'ABCDEFGHIJKLMNOPQRSTUVWXYZ234567'.indexOf(letter).toString(2).padStart(5, '0')).join('');
  const step = Buffer.alloc(8);
  step.writeBigUInt64BE(BigInt(Math.floor(Date.now() / 30000)));
  const hash = createHmac('sha1', Buffer.from(bits.match(/.{8}/g).map(byte => parseInt(byte, 2)))).update(step).digest();
  return String((hash.readUInt32BE(hash[19] % 16) & 0x7fffffff) % 1e6).padStart(6, '0');
}

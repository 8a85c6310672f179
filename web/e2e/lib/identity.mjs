import { createHmac, randomBytes } from 'node:crypto';

/** Returns the token with which a site's server signs a customer in for one page. */
export function identityToken(secret, claims) {
  const now = Math.floor(Date.now() / 1000);
  const part = (value) => Buffer.from(JSON.stringify(value)).toString('base64url');
  const text = `${part({ alg: 'HS256', typ: 'JWT' })}.${part({ iat: now, exp: now + 600, jti: randomBytes(8).toString('hex'), ...claims })}`;
  return `${text}.${createHmac('sha256', secret).update(text).digest('base64url')}`;
}

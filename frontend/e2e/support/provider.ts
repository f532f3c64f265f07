import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import Provider from 'oidc-provider';

/**
 * Starts a certified OpenID provider on loopback. It accepts any password. The login is the email address, which counts as verified unless
 * it begins with "?".
 */
export async function startProvider(portal: string, secret: string) {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const issuer = `http://127.0.0.1:${String((server.address() as AddressInfo).port)}`;
  const handler = new Provider(issuer, {
    clients: [{ client_id: 'holdfast', client_secret: secret, redirect_uris: [`${portal}sign-in/callback`] }],
    claims: { email: ['email', 'email_verified'], profile: ['name'] },
    pkce: { required: () => true },
    findAccount: (_, sub) => ({
      accountId: sub,
      claims: () => ({ sub, email: sub.replace('?', ''), email_verified: !sub.startsWith('?') }),
    }),
  }).callback();
  server.on('request', (request, response) => void handler(request, response));
  return { issuer, close: () => server.close() };
}

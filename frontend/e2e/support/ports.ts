import { once } from 'node:events';
import { type AddressInfo, connect, createServer } from 'node:net';

/**
 * Returns a loopback address that nothing listens on, and whose port the system assigns to nobody else while this process runs. An open
 * connection holds the port; a server that sets SO_REUSEADDR can still listen on it, and restart there.
 */
export async function reserveAddress(): Promise<string> {
  // A peer of the port's last owner may connect too, and reset its connection.
  const server = createServer((socket) => socket.unref().on('error', () => socket.destroy()));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const { port } = server.address() as AddressInfo;
  const client = connect(port, '127.0.0.1');
  server.on('connection', (socket) => socket.write('.'));
  await once(client, 'data'); // Closing the server earlier would reset a connection that it has not accepted yet.
  client.unref();
  server.close();
  return `127.0.0.1:${String(port)}`;
}

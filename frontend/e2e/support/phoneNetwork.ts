import { once } from 'node:events';
import type { IncomingMessage, ServerResponse } from 'node:http';
import { createServer, request as httpsRequest, type Server } from 'node:https';
import type { AddressInfo } from 'node:net';
import type { Duplex } from 'node:stream';

/**
 * The network between one phone and a gateway: a proxy that can fail at a chosen point. Unlike the browser's offline emulation, it also
 * affects the service worker. It terminates TLS with the gateway's own certificate, so that it can tell requests apart.
 */
export class PhoneNetwork {
  /** The requests that were forwarded, such as `POST /api/v1/phone/actions/note`. */
  readonly requests: string[] = [];
  /** The bytes of request bodies that were forwarded to the upload route. Files travel as base64. */
  uploadedBytes = 0;
  /** Text to append to the response for a path. Appending to /phone/sw.js looks like a new release. */
  readonly suffixes = new Map<string, string>();
  /** Requests for matching paths lose their cookies, so the gateway answers as it does after a session has expired. */
  withholdCookies?: RegExp;

  private isUp = true;
  private cut?: { atBytes: number; done: () => void };
  private drop?: { path: RegExp; done: () => void };
  private readonly sockets = new Set<Duplex>();
  private readonly server: Server;

  constructor(
    private readonly pem: string,
    private readonly gatewayPort: () => string,
  ) {
    this.server = createServer({ key: pem, cert: pem }, (request, response) => {
      try {
        this.forward(request, response);
      } catch {
        response.destroy(); // the node is not running
      }
    });
    this.server.on('connection', (socket) => {
      this.sockets.add(socket.on('close', () => this.sockets.delete(socket)));
      if (!this.isUp) socket.destroy();
    });
  }

  /** Starts the proxy and returns its port. */
  async listen(): Promise<number> {
    await once(this.server.listen(0, '127.0.0.1'), 'listening');
    return (this.server.address() as AddressInfo).port;
  }

  connect(): void {
    this.isUp = true;
  }

  /** Breaks all connections, and refuses new ones until `connect`. */
  disconnect(): void {
    this.isUp = false;
    for (const socket of this.sockets) socket.destroy();
  }

  /** Disconnects in the middle of a request, once this many more bytes have been uploaded. It resolves when that has happened. */
  cutUploadAfter(bytes: number): Promise<void> {
    return new Promise((done) => {
      this.cut = { atBytes: this.uploadedBytes + bytes, done };
    });
  }

  /** Lets the gateway handle the next request for a matching path, and disconnects instead of responding. It resolves at that moment. */
  dropResponse(path: RegExp): Promise<void> {
    return new Promise((done) => {
      this.drop = { path, done };
    });
  }

  close(): void {
    this.disconnect();
    this.server.close();
  }

  private forward(request: IncomingMessage, response: ServerResponse): void {
    const { method = '', url: path = '', headers } = request;
    const suffix = this.suffixes.get(path);
    if (suffix !== undefined) delete headers['accept-encoding'];
    if (this.withholdCookies?.test(path)) delete headers.cookie;
    const upstream = httpsRequest({
      host: '127.0.0.1',
      port: this.gatewayPort(),
      servername: 'localhost',
      ca: this.pem,
      method,
      path,
      headers,
    });
    this.requests.push(`${method} ${path}`);
    upstream.on('error', () => response.destroy());
    response.on('close', () => upstream.destroy());
    upstream.on('response', (answer) => {
      if (this.drop?.path.test(path)) return this.fail('drop');
      if (suffix !== undefined) delete answer.headers['content-length'];
      answer.on('end', () => response.end(suffix)).on('error', () => response.destroy());
      answer.pipe(response.writeHead(answer.statusCode ?? 502, answer.headers), { end: false });
    });
    request.on('data', (chunk: Buffer) => {
      if (!this.isUp) return;
      if (path.includes('/uploads/')) {
        if (this.uploadedBytes + chunk.length > (this.cut?.atBytes ?? Infinity)) return this.fail('cut');
        this.uploadedBytes += chunk.length;
      }
      upstream.write(chunk);
    });
    request.on('end', () => upstream.end());
  }

  private fail(planned: 'cut' | 'drop'): void {
    this.disconnect();
    this[planned]?.done();
    this[planned] = undefined;
  }
}

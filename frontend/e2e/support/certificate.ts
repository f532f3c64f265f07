import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';

/** Writes a self-signed certificate for localhost and its key into one PEM file in a folder, and returns the file's path. */
export async function createCertificate(folder: string): Promise<string> {
  const file = join(folder, 'gateway.pem');
  const request = 'req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 1 -subj /CN=localhost'.split(' ');
  await promisify(execFile)('openssl', [
    ...request,
    '-addext',
    'subjectAltName=DNS:localhost,IP:127.0.0.1',
    '-keyout',
    file,
    '-out',
    file,
  ]);
  return file;
}

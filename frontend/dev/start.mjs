// Runs the interface in Vite against a temporary sample site: npm run dev [-- flags for holdfast init]
// HOLDFAST_BINARY names a program to use instead of building one.
import { execFileSync, spawn } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { createServer } from 'vite';

const frontend = fileURLToPath(new URL('..', import.meta.url));
const repository = join(frontend, '..');

function buildProgram() {
  const program = join(repository, 'build', 'bin', process.platform === 'win32' ? 'holdfast-dev.exe' : 'holdfast-dev');
  process.stdout.write('Building Holdfast…\n');
  execFileSync('go', ['build', '-o', program, '.'], {
    cwd: repository,
    env: { ...process.env, CGO_ENABLED: '0' },
    stdio: 'inherit',
  });
  return program;
}

function createSampleSite(program, folder, flags) {
  process.stdout.write('Creating a sample site…\n');
  const site = ['--site', 'LYO', '--name', 'Lyon office', '--person', 'Ana Petrović', '--starter', '--sample'];
  execFileSync(program, ['init', '--data', folder, '--encrypt=false', ...site, ...flags], { stdio: 'pipe' });
}

/** Reads the address and the token that `holdfast serve --json` prints once it accepts requests. */
async function waitUntilReady(child) {
  let printed = '';
  for await (const chunk of child.stdout.iterator({ destroyOnReturn: false })) {
    printed += chunk;
    if (printed.trimEnd().endsWith('}')) return JSON.parse(printed);
  }
  throw new Error('Holdfast exited before it was ready.');
}

/** Forwards API requests with the token, so that the browser needs none. */
function apiProxy({ url, token }) {
  return {
    target: url,
    changeOrigin: true,
    headers: { Authorization: `Bearer ${token}` },
    configure(proxy) {
      // Holdfast accepts only its own origin. Vite's pages get that origin; any other page keeps its own and is refused.
      proxy.on('proxyReq', (outgoing, { headers }) => {
        if (headers.origin === `http://${headers.host}`) outgoing.setHeader('Origin', url);
      });
    },
  };
}

const program = process.env.HOLDFAST_BINARY ?? buildProgram();
const folder = mkdtempSync(join(tmpdir(), 'holdfast-dev-'));
process.on('exit', () => rmSync(folder, { recursive: true, force: true, maxRetries: 5 }));
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, () => process.exit());

createSampleSite(program, folder, process.argv.slice(2));
const holdfast = spawn(program, ['serve', '--data', folder, '--peers', '127.0.0.1:0', '--json'], {
  stdio: ['ignore', 'pipe', 'inherit'],
});
// The program must stop before its folder is deleted, and for that reason needs no orderly shutdown.
process.prependListener('exit', () => holdfast.kill('SIGKILL'));
holdfast.on('exit', (code) => process.exit(code ?? 1));

const vite = await createServer({
  root: frontend,
  server: { proxy: { '/api': apiProxy(await waitUntilReady(holdfast)) } },
});
await vite.listen();
vite.printUrls();
process.stdout.write(`The site's data is in ${folder}. Ctrl+C stops both servers and deletes it.\n`);

import { writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import react from '@vitejs/plugin-react';
import { defineConfig, type Plugin } from 'vite';

/** Notes which files of npm packages are in the build: `build/tools/notices` collects their licences. */
function noteBundled(): Plugin {
  return {
    name: 'holdfast-note-bundled',
    apply: 'build',
    generateBundle(_, bundle) {
      const modules = Object.values(bundle).flatMap((file) => (file.type === 'chunk' ? file.moduleIds : []));
      const files = modules
        // What Vite and its bundler add of their own has no file.
        .map((id) => id.replace(/^\0(?=(vite|rolldown)\/)/, 'node_modules/'))
        .flatMap((id) => /node_modules\/[^?]+/.exec(id) ?? []);
      writeFileSync(new URL('./node_modules/.holdfast-bundled', import.meta.url), `${files.sort().join('\n')}\n`);
    },
  };
}

const source = fileURLToPath(new URL('./src', import.meta.url));

export default defineConfig({
  plugins: [react(), noteBundled()],
  resolve: {
    alias: [
      { find: '@', replacement: source },
      { find: /^.*\/use-id\/use-id\.mjs$/, replacement: `${source}/ui/useStableId.ts` },
    ],
  },
  // Browsers read the messages faster as JSON than as thousands of variables.
  json: { stringify: true, namedExports: false },
  server: { host: '127.0.0.1', fs: { allow: ['.', '../build/locales'] } },
  build: {
    outDir: 'dist',
    emptyOutDir: true,
    target: 'es2022',
    chunkSizeWarningLimit: 2000,
    // One style sheet keeps the order of the rules independent of the order in which screens are opened.
    cssCodeSplit: false,
    // Otherwise shared code would be spread over eighty files, one for each set of features that uses it.
    rolldownOptions: {
      output: {
        codeSplitting: {
          groups: [
            { name: 'start', tags: ['$initial'], priority: 1 },
            { name: 'shared', minShareCount: 2 },
          ],
        },
      },
    },
  },
});

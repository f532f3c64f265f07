import { writeFileSync } from 'node:fs';
import type { Plugin } from 'vite';

/** Notes which files of npm packages are in the build: `build/tools/notices` collects their licences. The first build replaces the list. */
export function noteBundled(mode: 'replace' | 'append'): Plugin {
  return {
    name: 'holdfast-note-bundled',
    apply: 'build',
    generateBundle(_, bundle) {
      const modules = Object.values(bundle).flatMap((file) => (file.type === 'chunk' ? file.moduleIds : []));
      const files = modules
        // What Vite and its bundler add of their own has no file.
        .map((id) => id.replace(/^\0(?=(vite|rolldown)\/)/, 'node_modules/'))
        .flatMap((id) => /node_modules\/[^?]+/.exec(id) ?? []);
      writeFileSync(new URL('../node_modules/.holdfast-bundled', import.meta.url), `${files.sort().join('\n')}\n`, {
        flag: mode === 'append' ? 'a' : 'w',
      });
    },
  };
}

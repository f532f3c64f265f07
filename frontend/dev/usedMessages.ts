import { readFileSync } from 'node:fs';
import { basename } from 'node:path';
import type { Plugin } from 'vite';

/** Matches the namespace in `t.visits.parts`, `useText().visits` and `textsIn(language).visits`. */
const namespaceUse = /\b(?:t|useText\(\)|textsIn\([^)]*\))\s*\.(\w+)/g;

/** Matches the last name of a chain of properties, such as the namespace in `t.errors[code]`, whose messages may all be needed. */
const chainEnd = /\.(\w+)\b(?!\s*\??\.\s*\w)/g;

/** Leaves out the interface messages that no bundled source file uses. It must precede `lazyJson`. */
export function onlyUsedMessages(): Plugin {
  const used = new Set<string>();
  const usedWhole = new Set<string>();
  const words = new Set<string>();
  const files: string[] = [];
  const prefix = '\0messages:';
  return {
    name: 'holdfast-used-messages',
    enforce: 'pre',
    resolveId: {
      filter: { id: /\/locales\/[^/]+\/interface\/\w+\.json\?lazy$/ },
      async handler(source, importer) {
        const file = await this.resolve(source.replace(/\?lazy$/, ''), importer);
        return file && prefix + file.id.replace(/\.json$/, '');
      },
    },
    // Which files are used is known only when all modules are loaded, so each is a placeholder until then.
    load: {
      filter: { id: new RegExp(`^${prefix}`) },
      handler(id) {
        const path = id.slice(prefix.length);
        files.push(path);
        return `export default () => ${placeholderOf(path)};`;
      },
    },
    transform: {
      filter: { id: /\.tsx?$/ },
      handler(code) {
        for (const [, namespace = ''] of code.matchAll(namespaceUse)) used.add(namespace);
        for (const [, name = ''] of code.matchAll(chainEnd)) usedWhole.add(name);
        for (const [word] of code.matchAll(/\w+/g)) words.add(word);
      },
    },
    renderChunk: (code) =>
      code.replace(/__messages_\w+__/g, (placeholder) => {
        const path = files.find((file) => placeholderOf(file) === placeholder) ?? '';
        const namespace = basename(path);
        if (!used.has(namespace)) return '({})';
        const messages = Object.entries(JSON.parse(readFileSync(`${path}.json`, 'utf8')) as object);
        const needed = messages.filter(([id]) => usedWhole.has(namespace) || words.has(id));
        return `(${JSON.stringify(Object.fromEntries(needed))})`;
      }),
  };
}

const placeholderOf = (path: string) => `__messages_${path.replace(/.*\/locales\//, '').replace(/\W/g, '_')}__`;

// Writes the types of the interface's messages from the English files in build/locales: npm run messages
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { parse, TYPE } from '@formatjs/icu-messageformat-parser';

const sourceFolder = join(import.meta.dirname, '../../build/locales/en/interface');
export const typesFile = join(import.meta.dirname, '../src/lib/i18n/messages.gen.ts');

/**
 * Returns the TypeScript type of each argument of an ICU message. Throws if the message is malformed.
 * @param {string} message
 * @returns {Record<string, string>}
 */
export function argumentsOf(message) {
  const types = new Map();
  const visit = (element) => {
    if (element.type === TYPE.literal || element.type === TYPE.pound) return;
    if (element.type === TYPE.number || element.type === TYPE.plural) types.set(element.value, 'number');
    else if (!types.has(element.value)) types.set(element.value, 'string');
    for (const option of Object.values(element.options ?? {})) option.value.forEach(visit);
  };
  parse(message, { ignoreTag: true }).forEach(visit);
  return Object.fromEntries([...types].sort(([a], [b]) => (a < b ? -1 : 1)));
}

function typeOf(entry, indent) {
  if (typeof entry === 'string') {
    const values = Object.entries(argumentsOf(entry)).map(([name, type]) => `${name}: ${type}`);
    return values.length === 0 ? 'string' : `(values: { ${values.join('; ')} }) => string`;
  }
  const members = Object.entries(entry).map(
    ([id, member]) => `${indent}  ${/^[a-z]\w*$/i.test(id) ? id : `'${id}'`}: ${typeOf(member, `${indent}  `)};\n`,
  );
  return `{\n${members.join('')}${indent}}`;
}

export function generateTypes() {
  const namespaces = readdirSync(sourceFolder)
    .sort()
    .map((file) => [basename(file, '.json'), JSON.parse(readFileSync(join(sourceFolder, file), 'utf8'))]);
  const header = '// Generated from build/locales/en/interface by `npm run messages`. Do not edit.';
  return `${header}\n\nexport interface Messages ${typeOf(Object.fromEntries(namespaces), '')}\n`;
}

if (process.argv[1] === import.meta.filename) writeFileSync(typesFile, generateTypes());

const folders = /^(?:[a-z0-9_-]+\/)*/;

/** Converts text to lower case without accents, with hyphens for spaces. */
const toFileCharacters = (typed: string): string =>
  typed.trim().toLowerCase().replaceAll('ß', 'ss').normalize('NFD').replaceAll(/\p{M}/gu, '').replaceAll(/\s+/g, '-');

/**
 * Normalises a typed configuration path: "replies/Ask back" becomes replies/ask-back.yaml. Workflows of kinds other than tickets go in
 * workflows/kinds/.
 */
export function normaliseConfigPath(typed: string): string {
  const path = toFileCharacters(typed);
  const folder = folders.exec(path)?.[0] ?? '';
  if (path === '' || path === folder) return path;
  const whole = /\.[a-z]+$/.test(path) ? path : `${path}${folder === 'runbooks/' ? '.md' : '.yaml'}`;
  return whole.replace(/^workflows\/(?!kinds\/|incident\.yaml$|request\.yaml$)/, 'workflows/kinds/');
}

/** Derives the path of a new file in a folder from a name, without its punctuation. Returns the folder if nothing of the name is left. */
export function configPathFor(folder: string, name: string): string {
  const stem = toFileCharacters(name)
    .replace(/\.(yaml|md)$/, '')
    .replaceAll(/[^a-z0-9_]+/g, '-')
    .replaceAll(/^-|-$/g, '');
  return normaliseConfigPath(folder + stem);
}

const folders = /^(?:[a-z0-9_-]+\/)*/;

/**
 * Normalises a typed configuration path: "replies/Ask back" becomes replies/ask-back.yaml. Workflows of kinds other than tickets go in
 * workflows/kinds/.
 */
export function normaliseConfigPath(typed: string): string {
  const path = typed
    .trim()
    .toLowerCase()
    .replaceAll('ß', 'ss')
    .normalize('NFD')
    .replaceAll(/\p{M}/gu, '')
    .replaceAll(/\s+/g, '-');
  const folder = folders.exec(path)?.[0] ?? '';
  if (path === '' || path === folder) return path;
  const whole = /\.[a-z]+$/.test(path) ? path : `${path}${folder === 'runbooks/' ? '.md' : '.yaml'}`;
  return whole.replace(/^workflows\/(?!kinds\/|incident\.yaml$|request\.yaml$)/, 'workflows/kinds/');
}

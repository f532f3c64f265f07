/** Groups files by folder, in order of first appearance. Files without a folder are under "". */
export function groupByFolder<T extends { path: string }>(files: readonly T[]): Map<string, T[]> {
  const found = new Map<string, T[]>();
  for (const file of files) {
    const folder = file.path.slice(0, Math.max(0, file.path.lastIndexOf('/')));
    found.set(folder, [...(found.get(folder) ?? []), file]);
  }
  return found;
}

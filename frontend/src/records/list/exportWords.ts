import type { KindDetail } from '@/bridge/api.gen';
import { type Catalogue, fieldLabel } from '@/lib/i18n';

/**
 * Returns the labels that an exported table should show instead of the server's, as "server label=displayed label". `name` is the
 * displayed label of the kind itself.
 */
export function exportWords(t: Catalogue, kind?: KindDetail, name = ''): string[] {
  const words = new Map<string, string>([
    ['true', t.common.yes],
    ['false', t.common.no],
  ]);
  const add = (program: string, screen: string) => {
    if (program !== screen && !program.includes('=')) words.set(program, screen);
  };
  if (kind !== undefined) add(kind.label, name === '' ? kind.label : name);
  for (const field of kind?.fields ?? []) {
    add(field.label, fieldLabel(t, field.label));
    for (const choice of field.choices ?? []) add(choice.label, t.term(choice.label));
  }
  for (const state of kind?.states ?? []) add(state.label, t.term(state.label));
  return [...words].map(([program, screen]) => `${program}=${screen}`);
}

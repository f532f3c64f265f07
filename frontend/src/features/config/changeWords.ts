import type { Choice } from '@/bridge/api.gen';
import { type Catalogue, labelFromKey, lookUp } from '@/lib/i18n';
import { formatTarget, getString, isMapping, type Mapping } from './formValue';
import { keyLabelsOf } from './keyLabels';

/** A longer value, such as a logo or a text, is only said to have changed. */
const maxQuotedLength = 80;

/** The keys that tell the items of a list apart, the most readable first. */
const namingKeys = ['label', 'name', 'key', 'priority', 'date', 'kind', 'form', 'category', 'field'];

const nameOf = (item: Mapping): string => namingKeys.map((key) => getString(item, key)).find(Boolean) ?? '';
const itemsOf = (value: unknown): readonly unknown[] => (Array.isArray(value) ? value : []);
const isSame = (a: unknown, b: unknown): boolean => JSON.stringify(a) === JSON.stringify(b);

/** Returns one sentence for each difference between two versions of a configuration file's content. */
export function describeChanges(
  t: Catalogue,
  path: string,
  before: Mapping,
  after: Mapping,
  priorities: readonly Choice[] = [],
): string[] {
  const words = t.configChanges;
  const labels = keyLabelsOf(t, path);
  const labelOf = (key: string) => labels.get(key) ?? lookUp<string>(words.keys, key) ?? labelFromKey(t, key);
  const quote = (value: unknown): string => {
    if (Array.isArray(value)) return value.map(quote).join(', ');
    if (isMapping(value)) {
      const priority = priorities.find(({ key }) => key === value['priority']);
      return priority === undefined ? nameOf(value) || quote(Object.values(value)) : t.term(priority.label);
    }
    return typeof value === 'string' || typeof value === 'number' ? String(value) : '';
  };

  function compareLists(trail: string[], old: readonly unknown[], next: readonly unknown[]): string[] {
    const name = trail.join(' › ');
    const idOf = (item: unknown) => (isMapping(item) ? getString(item, 'key') || quote(item) : quote(item));
    const counterpart = (item: unknown, list: readonly unknown[]) => list.find((other) => idOf(other) === idOf(item));
    const lines = [
      ...old.flatMap((item) =>
        counterpart(item, next) === undefined
          ? words.removed({ name, value: quote(item) })
          : compare([...trail, quote(item)], item, counterpart(item, next)),
      ),
      ...next
        .filter((item) => counterpart(item, old) === undefined)
        .map((item) => words.added({ name, value: quote(item) })),
    ];
    return lines.length > 0 ? lines : [words.reordered({ name })];
  }

  function compare(trail: string[], old: unknown, next: unknown): string[] {
    const name = trail.join(' › ');
    if (isSame(old, next)) return [];
    if (isMapping(old ?? {}) && isMapping(next ?? {})) {
      const [from, to] = [isMapping(old) ? old : {}, isMapping(next) ? next : {}];
      return Object.keys({ ...from, ...to }).flatMap((key) => compare([...trail, labelOf(key)], from[key], to[key]));
    }
    if (Array.isArray(old ?? []) && Array.isArray(next ?? [])) return compareLists(trail, itemsOf(old), itemsOf(next));
    if (typeof (next ?? old) === 'boolean') return [next === true ? words.on({ name }) : words.off({ name })];
    const inWords = (value: unknown) => lookUp<string>(t.sla.change, quote(value)) ?? formatTarget(t, quote(value));
    const [from, to] = [inWords(old), inWords(next)];
    if (to === '') return [words.cleared({ name })];
    if (Math.max(from.length, to.length) > maxQuotedLength) return [words.edited({ name })];
    return [from === '' ? words.set({ name, to }) : words.changed({ name, from, to })];
  }

  return compare([], before, after);
}

import { useText } from '@/state/language';
import { type ChangeValue, groupsOf, type Group, keyFor, moved, replaced, textOf, withValue } from './formValue';
import { Items } from './OrderedList';

/** Edits the ticket categories, in the order in which they are offered. */
export function CategoriesForm({ value, change }: { value: Group; change: ChangeValue }) {
  const t = useText();
  const set = (next: (all: readonly Group[]) => readonly Group[]) => {
    change((current) => ({ ...current, categories: next(groupsOf(current, 'categories')) }));
  };
  return (
    <Items
      title={t.editors.categories}
      hint={t.editors.categoriesHint}
      items={groupsOf(value, 'categories')}
      columns={[
        { name: 'label', label: t.levels.name },
        { name: 'subcategories', label: t.editors.subcategories, optional: true, several: true },
      ]}
      fresh={t.editors.newCategory}
      edit={(at, name, text) => {
        set((all) => replaced(all, at, withValue(all[at] ?? {}, name, text)));
      }}
      move={(from, to) => {
        set((all) => moved(all, from, to));
      }}
      remove={(at) => {
        set((all) => all.filter((_, i) => i !== at));
      }}
      add={(label) => {
        set((all) => [
          ...all,
          {
            key: keyFor(
              label,
              all.map((category) => textOf(category, 'key')),
            ),
            label,
          },
        ]);
      }}
    />
  );
}

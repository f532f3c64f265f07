import { useText } from '@/state/language';
import {
  type UpdateValue,
  getMappings,
  type Mapping,
  uniqueKey,
  moveItem,
  replaceAt,
  getString,
  withValue,
} from './formValue';
import { ImportedCategories } from './ImportedCategories';
import { OrderedList } from './OrderedList';

/** Edits the ticket categories, in the order in which they are offered, followed by those that imports have added. */
export function CategoriesForm({ value, change }: { value: Mapping; change: UpdateValue }) {
  const t = useText();
  const set = (next: (all: readonly Mapping[]) => readonly Mapping[]) => {
    change((current) => ({ ...current, categories: next(getMappings(current, 'categories')) }));
  };
  return (
    <>
      <OrderedList
        title={t.editors.categories}
        hint={t.editors.categoriesHint}
        items={getMappings(value, 'categories')}
        columns={[
          { name: 'label', label: t.sla.name },
          { name: 'subcategories', label: t.editors.subcategories, optional: true, several: true },
        ]}
        addLabel={t.editors.newCategory}
        edit={(at, name, text) => {
          set((all) => replaceAt(all, at, withValue(all[at] ?? {}, name, text)));
        }}
        move={(from, to) => {
          set((all) => moveItem(all, from, to));
        }}
        remove={(at) => {
          set((all) => all.filter((_, i) => i !== at));
        }}
        add={(label) => {
          set((all) => [
            ...all,
            {
              key: uniqueKey(
                label,
                all.map((category) => getString(category, 'key')),
              ),
              label,
            },
          ]);
        }}
      />
      <ImportedCategories
        configured={getMappings(value, 'categories').map((category) => getString(category, 'key'))}
        adopt={(name) => {
          // Tickets store an imported category's name, so that name becomes its key.
          set((all) => (all.some((category) => category['key'] === name) ? all : [...all, { key: name, label: name }]));
        }}
      />
    </>
  );
}

import type { Catalogue } from '@/lib/i18n';
import { filterOptions, type Option, fold } from '@/ui/inputs/pickerOptions';
import type { FieldSpec } from './spec';

type Categories = Pick<FieldSpec, 'choices' | 'subcategories'>;

/** A category, alone or with one of its subcategories. */
export interface CategoryOption extends Option {
  category: string;
  subcategory: string | null;
}

/** Returns the option for a category and subcategory, which need not be configured any more. */
export function categoryOption(
  t: Catalogue,
  spec: Categories,
  category: string,
  subcategory: string | null,
): CategoryOption {
  const label = spec.choices.find(({ key }) => key === category)?.label ?? category;
  return {
    value: JSON.stringify([category, subcategory]),
    label: subcategory === null ? label : `${label} / ${t.term(subcategory)}`,
    category,
    subcategory,
  };
}

/**
 * Returns the matching categories, and then the subcategories whose path contains every typed word. One word must be in the subcategory's
 * own name, so that the start of a category's name stays unambiguous.
 */
export function searchCategories(t: Catalogue, spec: Categories, typed: string): CategoryOption[] {
  const words = fold(typed).match(/[^\s/]+/g) ?? [];
  const categories = spec.choices.map(({ key }) => categoryOption(t, spec, key, null));
  const subcategories = spec.choices.flatMap(({ key }) =>
    (spec.subcategories?.[key] ?? [])
      .filter((name) => words.some((word) => fold(t.term(name)).includes(word)))
      .map((name) => categoryOption(t, spec, key, name))
      .filter(({ label }) => words.every((word) => fold(label).includes(word))),
  );
  return [...filterOptions(categories, typed), ...subcategories];
}

import { expect, it } from 'vitest';
import { choicesFromLabels, newCustomField, withType } from './customFields';

it('keeps the key of a renamed choice and generates keys for new choices', () => {
  const field = {
    choices: [
      { key: 'red', label: 'Red', means: 'stop' },
      { key: 'green', label: 'Green' },
    ],
  };
  expect(choicesFromLabels(field, ['Crimson', 'Green'])).toEqual([
    { key: 'red', label: 'Crimson', means: 'stop' },
    { key: 'green', label: 'Green' },
  ]);
  expect(choicesFromLabels(field, ['Green', 'Blau', 'Red'])).toEqual([
    { key: 'green', label: 'Green' },
    { key: 'blau', label: 'Blau' },
    { key: 'red', label: 'Red', means: 'stop' },
  ]);
});

it('generates a valid key from any label', () => {
  expect(newCustomField('Größe (m²)', ['size'])).toEqual({ key: 'grosse_m', label: 'Größe (m²)', type: 'text' });
  expect(newCustomField('5G', [])).toMatchObject({ key: 'field_5g' });
  expect(newCustomField('a'.repeat(80), [])['key']).toHaveLength(36);
});

it('drops the settings that only apply to the previous type', () => {
  const field = { key: 'a', label: 'A', type: 'number', unit: 'GB', unique: true, required: true };
  expect(withType(field, 'text')).toEqual({ key: 'a', label: 'A', type: 'text', unique: true, required: true });
  expect(withType(field, 'date')).toEqual({ key: 'a', label: 'A', type: 'date', required: true });
});

import { screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, expect, it, vi } from 'vitest';
import { makeField, makeRecord, mockApi, renderWithProviders } from '@test/world';
import type { SectionProps } from '@/records/feature';
import { LongText } from '@/records/fields/LongText';
import { useRecordEdits } from '@/state/edits';
import { GeneratedSecret } from './Secrets';

afterEach(() => {
  vi.unstubAllGlobals();
});

it.each([
  ['script_token', 'Generate token'],
  ['webhook', 'Generate secret'],
])('names the button of a %s "%s"', async (kind, name) => {
  mockApi({});
  const props = { record: makeRecord([], { kind }) } as SectionProps;
  await renderWithProviders(<GeneratedSecret {...props} />);
  expect(screen.getByRole('button', { name })).toBeVisible();
});

it('asks for a certificate in PEM format, not in Markdown', async () => {
  mockApi({});
  const field = makeField('trusted_certificate', { type: 'markdown', rule: 'text', value: '' });
  function Certificate() {
    return <LongText recordId="r1" field={field} edits={useRecordEdits('r1')} placeholder="Add" />;
  }
  await renderWithProviders(<Certificate />);
  await userEvent.click(screen.getByRole('button', { name: 'Add' }));
  expect(screen.getByText(/^PEM format/)).toBeVisible();
  expect(screen.queryByText('Markdown supported')).toBeNull();
});

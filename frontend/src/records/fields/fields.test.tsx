import { act, screen, waitFor, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { keys } from '@/bridge/keys';
import { newQueryClient } from '@/bridge/queryClient';
import type { FieldView } from '@/bridge/api.gen';
import { createStore, useStore } from '@/lib/store';
import { readDraft } from '@/state/drafts';
import { useRecordEdits } from '@/state/edits';
import { makeField, meta, mia, errorResponse, mockApi, makeRecord, renderWithProviders } from '@test/world';
import { LongText } from './LongText';
import { ParkedCard } from './ParkedCard';
import { Property } from './Property';
import { withDefaultValue, currencyOf, formatFieldValue } from './spec';
import { TitleField } from './TitleField';
import { textsIn } from '@/lib/i18n';

afterEach(() => {
  vi.unstubAllGlobals();
});

const location = makeField('location', { label: 'Location', value: 'Floor 2', display: 'Floor 2', seen: ['e1'] });

function Location({ with: shown }: { with: FieldView }) {
  return <Property recordId="r1" kind="incident" field={shown} edits={useRecordEdits('r1')} />;
}

const responses = (more: Record<string, unknown> = {}) => ({
  'GET /meta': meta,
  'POST /markdown/preview': { html: '<p>shown</p>' },
  ...more,
});

describe('a property', () => {
  it.each([
    ['own_disk_encrypted', null, textsIn('en').common.noValue],
    ['own_disk_encrypted', false, 'No'],
    ['major', null, 'No'],
  ])('shows the flag %s with the value %s as %s', async (name, value, shown) => {
    mockApi(responses());
    await renderWithProviders(<Location with={makeField(name, { label: 'Flag', type: 'flag', value })} />);
    expect(screen.getByText(shown)).toBeVisible();
  });

  it('is edited inline and saved with the edits that its author saw', async () => {
    const requests = mockApi(responses({ 'POST /records/r1/changes': makeRecord([location]) }));
    await renderWithProviders(<Location with={location} />);
    await userEvent.click(screen.getByRole('button', { name: /^Edit: Location / }));
    const box = screen.getByRole('textbox', { name: 'Location' });
    await userEvent.clear(box);
    await userEvent.type(box, 'Floor 3{Enter}');
    await waitFor(() => {
      expect(requests.at(-1)?.path).toBe('/records/r1/changes');
    });
    expect(requests.find((one) => one.path === '/records/r1/changes')?.body).toEqual({
      action: 'edit',
      changes: [{ op: 'set', field: 'location', value: 'Floor 3', seen: ['e1'] }],
    });
    expect(readDraft('r1/location')).toBeUndefined();
  });

  it('mentions no draft after a save that moved it to another part of the page', async () => {
    const section = createStore('more');
    const save = () => {
      act(() => {
        section.set('details');
      });
      return makeRecord([location]);
    };
    mockApi(responses({ 'POST /records/r1/changes': save }));
    const Moving = () => <Location key={useStore(section)} with={location} />;
    await renderWithProviders(<Moving />);
    await userEvent.click(screen.getByRole('button', { name: /^Edit: Location / }));
    await userEvent.type(screen.getByRole('textbox', { name: 'Location' }), ' east{Enter}');
    await waitFor(() => {
      expect(readDraft('r1/location')).toBeUndefined();
    });
    expect(screen.queryByText('Draft saved on this device')).toBeNull();
  });

  it('warns instead of calling a draft saved on a full disk', async () => {
    mockApi(responses({ 'PUT /drafts': () => errorResponse(507, 'disk_full', 'The disk is full.') }));
    await renderWithProviders(<Location with={location} />);
    await userEvent.click(screen.getByRole('button', { name: /^Edit: Location / }));
    await userEvent.type(screen.getByRole('textbox', { name: 'Location' }), ' east{Escape}');
    expect(await screen.findByText(/^Draft not saved: the disk is full/)).toBeVisible();
    expect(screen.queryByText('Draft saved on this device')).toBeNull();
  });

  it('keeps a draft on Escape and indicates it', async () => {
    mockApi(responses());
    await renderWithProviders(<Location with={location} />);
    await userEvent.click(screen.getByRole('button', { name: /^Edit: Location / }));
    await userEvent.type(screen.getByRole('textbox', { name: 'Location' }), ' east{Escape}');
    expect(screen.getByText('Draft saved on this device')).toBeVisible();
    await userEvent.click(screen.getByRole('button', { name: /^Edit: Location / }));
    expect(screen.getByRole('textbox', { name: 'Location' })).toHaveValue('Floor 2 east');
  });

  it('stays open with its text when saving fails', async () => {
    mockApi(responses({ 'POST /records/r1/changes': () => errorResponse(507, 'disk_full', 'The disk is full.') }));
    await renderWithProviders(<Location with={location} />);
    await userEvent.click(screen.getByRole('button', { name: /^Edit: Location / }));
    await userEvent.type(screen.getByRole('textbox', { name: 'Location' }), '!{Enter}');
    expect(await screen.findByRole('textbox', { name: 'Location' })).toHaveValue('Floor 2!');
  });

  it('accepts a date with an optional time', async () => {
    const review = makeField('own_review', { label: 'Review on', type: 'instant', value: null });
    const requests = mockApi(responses({ 'POST /records/r1/changes': makeRecord([review]) }));
    await renderWithProviders(<Location with={review} />);
    await userEvent.click(screen.getByRole('button', { name: /^Edit: Review on / }));
    await userEvent.type(screen.getByLabelText('Review on'), '2026-12-24');
    expect(screen.getByLabelText('Review on')).toHaveValue('2026-12-24');
    expect(screen.getByLabelText('Review on: time of day')).toHaveValue('');
    await userEvent.click(screen.getByRole('button', { name: 'Save' }));
    await waitFor(() => {
      expect(requests.find((one) => one.path.endsWith('/changes'))?.body).toMatchObject({
        changes: [{ field: 'own_review', value: new Date(2026, 11, 24).toISOString() }],
      });
    });
  });

  it('reports as seen only the edits from when editing began', async () => {
    const requests = mockApi(responses({ 'POST /records/r1/changes': makeRecord([location]) }));
    const shown = await renderWithProviders(<Location with={location} />);
    await userEvent.click(screen.getByRole('button', { name: /^Edit: Location / }));
    await userEvent.type(screen.getByRole('textbox', { name: 'Location' }), ' west{Escape}');
    shown.unmount();
    await renderWithProviders(<Location with={{ ...location, value: 'Cellar', display: 'Cellar', seen: ['e7'] }} />);
    await userEvent.click(screen.getByRole('button', { name: /^Edit: Location / }));
    await userEvent.type(screen.getByRole('textbox', { name: 'Location' }), '{Enter}');
    await waitFor(() => {
      expect(requests.some((one) => one.path.endsWith('/changes'))).toBe(true);
    });
    expect(requests.find((one) => one.path.endsWith('/changes'))?.body).toMatchObject({
      changes: [{ value: 'Floor 2 west', seen: ['e1'] }],
    });
  });

  it('marks an unsynced value and shows a read-only one without an editor', async () => {
    mockApi(responses());
    await renderWithProviders(<Location with={{ ...location, pending: true, readOnly: true }} />);
    expect(screen.getByRole('img', { name: 'Not synced yet' })).toBeVisible();
    expect(screen.queryByRole('button')).toBeNull();
  });

  it('shows both values of a conflict and resolves it with one click', async () => {
    const conflicted = {
      ...location,
      conflicts: [
        { edit: 'e9', value: 'Roof', display: 'Roof', by: mia, at: '2026-03-10T11:00:00Z', device: 'mia-tablet' },
      ],
    };
    const requests = mockApi(responses({ 'POST /records/r1/changes': makeRecord([location]) }));
    await renderWithProviders(<Location with={conflicted} />);
    const card = screen.getByRole('group', { name: /Sync conflict in “Location”/ });
    expect(within(card).getByText(/by Mia Schneider/)).toHaveTextContent('on mia-tablet');
    expect(within(card).getByRole('button', { name: 'Keep “Floor 2”' })).toBeVisible();
    await userEvent.click(within(card).getByRole('button', { name: 'Use “Roof”' }));
    expect(requests.find((one) => one.path.endsWith('/changes'))?.body).toEqual({
      action: 'settle',
      changes: [{ op: 'set', field: 'location', value: 'Roof', seen: ['e1', 'e9'] }],
    });
  });
});

const text = makeField('description', {
  label: 'Description',
  type: 'markdown',
  rule: 'text',
  value: 'one\ntwo',
  seen: ['e1'],
});

function Description() {
  return (
    <LongText
      recordId="r1"
      field={text}
      edits={useRecordEdits('r1')}
      placeholder="Add a description"
      html="<p>one two</p>"
    />
  );
}

function Title() {
  return (
    <TitleField recordId="r1" field={makeField('title', { value: 'VPN', seen: ['e1'] })} edits={useRecordEdits('r1')} />
  );
}

describe('a text', () => {
  it('is saved with its base text', async () => {
    const requests = mockApi(responses({ 'POST /records/r1/changes': makeRecord([text]) }));
    await renderWithProviders(<Description />);
    await userEvent.click(screen.getByRole('button', { name: 'Edit: Description' }));
    await userEvent.keyboard('{Enter}three{Control>}{Enter}{/Control}');
    await waitFor(() => {
      expect(requests.some((one) => one.path === '/records/r1/changes')).toBe(true);
    });
    expect(requests.find((one) => one.path === '/records/r1/changes')?.body).toMatchObject({
      changes: [{ op: 'text', value: 'one\ntwo\nthree', base: 'one\ntwo', seen: ['e1'] }],
    });
  });

  it('opens formatted, with the focus and its Markdown unchanged', async () => {
    mockApi(responses());
    await renderWithProviders(<Description />);
    await userEvent.click(screen.getByRole('button', { name: 'Edit: Description' }));
    const box = screen.getByRole('textbox', { name: 'Description' });
    expect(box).toContainHTML('<p>one<br>two</p>');
    expect(box).toHaveFocus();
    expect(box).toHaveValue('one\ntwo');
  });
});

describe('a title', () => {
  it('is a heading and is saved optimistically on Enter', async () => {
    const client = newQueryClient();
    client.setQueryData(keys.ticket('r1'), makeRecord([makeField('title', { value: 'VPN' })], { title: 'VPN' }));
    const requests = mockApi(responses({ 'POST /records/r1/changes': makeRecord([], { title: 'VPN down' }) }));
    await renderWithProviders(<Title />, { client });
    expect(screen.getByRole('heading', { level: 1, name: 'VPN' })).toBeVisible();
    await userEvent.click(screen.getByRole('button', { name: 'VPN' }));
    await userEvent.type(screen.getByRole('textbox', { name: 'Title' }), ' down{Enter}');
    await waitFor(() => {
      expect(requests.find((one) => one.path.endsWith('/changes'))?.body).toMatchObject({
        changes: [{ value: 'VPN down' }],
      });
    });
  });
});

describe('a long text that two people changed', () => {
  const base = 'It prints blank pages since this morning. Toner is full.';
  const mine = 'It prints blank pages since Monday. Toner is full.';
  const theirs = 'It prints blank pages since Tuesday. Toner is full and new.';
  const conflicting = {
    ...text,
    value: mine,
    conflicts: [
      { edit: 'e9', value: theirs, display: theirs, by: mia, at: '2026-03-10T11:00:00Z', device: 'mia-tablet', base },
    ],
  };

  function ConflictingText({ value = mine }: { value?: string }) {
    return (
      <LongText
        recordId="r1"
        field={{ ...conflicting, value }}
        edits={useRecordEdits('r1')}
        placeholder="Add a description"
        html="<p>shown</p>"
      />
    );
  }

  it('shows the base and both diffs, and saves the edited merge', async () => {
    const requests = mockApi(responses({ 'POST /records/r1/changes': makeRecord([text]) }));
    await renderWithProviders(<ConflictingText />);
    const card = screen.getByRole('group', { name: /Sync conflict in “Description”/ });
    expect(within(card).getByText(base)).toBeVisible();
    expect(
      within(card)
        .getAllByRole('insertion')
        .map((one) => one.textContent),
    ).toEqual(['Monday. ', 'Tuesday. ', 'full and new.', 'added']);
    expect(
      within(card)
        .getAllByRole('deletion')
        .map((one) => one.textContent),
    ).toEqual(['this morning. ', 'this morning. ', 'full.', 'removed']);
    const together = within(card).getByRole('textbox', { name: 'Description: merged text' });
    expect(together).toHaveValue('It prints blank pages since Monday. Tuesday. Toner is full and new.');
    expect(card).toHaveTextContent('The edits overlap in 1 place');
    await userEvent.clear(together);
    await userEvent.type(together, 'Since Monday, or Tuesday.');
    await userEvent.click(within(card).getByRole('button', { name: 'Use the merged text' }));
    expect(requests.find((one) => one.path.endsWith('/changes'))?.body).toEqual({
      action: 'settle',
      changes: [
        { op: 'text', field: 'description', value: 'Since Monday, or Tuesday.', base: mine, seen: ['e1', 'e9'] },
      ],
    });
  });

  it('says so if one side has emptied the text', async () => {
    mockApi(responses({}));
    await renderWithProviders(<ConflictingText value="" />);
    expect(screen.getByRole('group', { name: /Sync conflict/ })).toHaveTextContent('One edit deletes the whole text');
  });

  it('accepts either version with one click', async () => {
    const requests = mockApi(responses({ 'POST /records/r1/changes': makeRecord([text]) }));
    await renderWithProviders(<ConflictingText />);
    await userEvent.click(screen.getByRole('button', { name: 'Use the text by Mia Schneider' }));
    expect(requests.find((one) => one.path.endsWith('/changes'))?.body).toMatchObject({
      action: 'settle',
      changes: [{ value: theirs, seen: ['e1', 'e9'] }],
    });
  });
});

describe('a parked edit', () => {
  const parked = {
    edit: 'e3',
    record: mia,
    action: 'resolve',
    reason: { code: 'transition', sentence: 'It was already on hold.' },
    by: mia,
    at: '2026-03-10T11:00:00Z',
    device: 'tablet',
    texts: [{ field: 'resolution_text', label: 'resolution_text', text: 'Replaced the token.' }],
    mine: true,
    kept: true,
    options: { keep: true, apply: false },
  };

  it('offers to copy a text that is not yet a note', async () => {
    mockApi(responses({}));
    const take = vi.fn();
    await renderWithProviders(<ParkedCard parked={{ ...parked, kept: false }} useText={take} />);
    await userEvent.click(screen.getByRole('button', { name: 'Copy text to a note' }));
    expect(take).toHaveBeenCalledWith('Replaced the token.');
  });

  it('shows the reason and all typed text', async () => {
    const requests = mockApi(responses({ 'POST /conflicts/settle': { results: [{ result: 'settled' }] } }));
    const take = vi.fn();
    await renderWithProviders(<ParkedCard parked={parked} useText={take} />);
    const card = screen.getByRole('group', { name: 'This edit could not be applied' });
    expect(card).toHaveTextContent('It was already on hold.');
    expect(card).toHaveTextContent('Replaced the token.');
    expect(card).toHaveTextContent('The text has already been added as a note.');
    expect(within(card).queryByRole('button', { name: /note/ })).toBeNull();
    await userEvent.click(within(card).getByRole('button', { name: 'Dismiss' }));
    expect(requests.find(({ method }) => method === 'POST')?.body).toEqual({ items: [{ edit: 'e3', choice: 'keep' }] });
  });
});

it('treats a person as active by default', () => {
  const active = { name: 'active', value: null };
  expect(withDefaultValue('person', active).value).toBe(true);
  expect(withDefaultValue('person', { ...active, value: false }).value).toBe(false);
  expect(withDefaultValue('contract', { name: 'notice_unit', value: null }).value).toBe('months');
  expect(withDefaultValue('team', { name: 'assignment_method', value: null }).value).toBe('manual');
  expect(withDefaultValue('incident', { name: 'major', value: null }).value).toBeNull();
});

describe('valueText', () => {
  const t = textsIn('en');
  it.each([
    [{ type: 'money' as const, value: 690 }, '6.90'],
    [{ type: 'flag' as const, value: false }, 'No'],
    [{ type: 'ref' as const, value: 'id', display: 'Ana' }, 'Ana'],
    [{ type: 'choice' as const, value: 'low' }, 'Low'],
    [{ type: 'text' as const, value: ['b', 'c'] }, 'b, c'],
    [{ type: 'integer' as const, value: 12_000 }, '12,000'],
    [{ type: 'text' as const, value: null }, ''],
  ])('%j is "%s"', (value, words) => {
    expect(formatFieldValue(t, 'en', value, [{ key: 'low', label: 'Low' }])).toBe(words);
  });

  it.each([
    [null, '6.90\u00a0EUR'],
    ['usd', '6.90\u00a0USD'],
  ])('shows an amount whose own currency is %j as "%s"', (own, words) => {
    const currency = currencyOf({ kinds: [], sites: [], currency: 'EUR' }, own);
    expect(formatFieldValue(t, 'en', { type: 'money', value: 690 }, [], currency)).toBe(words);
  });
});

it.each([
  ['VPN', 'VPN!'],
  ['Continue', 'VPN down!'],
])('reopens a title that was left with Escape through the button %s, and saves %s', async (name, value) => {
  const requests = mockApi(responses({ 'POST /records/r1/changes': makeRecord([text]) }));
  const saves = () => requests.filter(({ path }) => path === '/records/r1/changes');
  await renderWithProviders(<Title />);
  await userEvent.click(screen.getByRole('button', { name: 'VPN' }));
  await userEvent.keyboard(' down{Escape}');
  for (const keys of ['{Tab}', '!{Tab}']) {
    await userEvent.click(screen.getByRole('button', { name }));
    await userEvent.keyboard(keys);
  }
  await expect.poll(saves).toMatchObject([{ body: { changes: [{ value }] } }]);
});

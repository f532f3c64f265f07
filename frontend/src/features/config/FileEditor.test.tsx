import { screen, waitFor } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { expect, it, vi } from 'vitest';
import { mockApi, renderWithProviders } from '@test/world';
import { api } from '@/bridge/api';
import { toasts } from '@/state/toasts';
import { FileEditor } from './FileEditor';

const path = 'automation/announce.yaml';
/** Returns the text of a rule that posts to a chat. JSON is valid YAML. */
const rule = (label: string, text: string) => `{"label":"${label}","then":{"chat":[{"text":${JSON.stringify(text)}}]}}`;

const renderEditor = () =>
  renderWithProviders(
    <FileEditor
      path={path}
      name="Old"
      exists
      problems={[]}
      notices={[]}
      showsCode={false}
      showCode={vi.fn()}
      initialLine={0}
      onRemoved={vi.fn()}
      open={vi.fn()}
    />,
  );

it.each([
  { typed: { Message: 'Down' }, want: rule('Old', 'Down') },
  { typed: { 'Rule name': 'New' }, want: rule('New', '{title}') },
  { typed: { 'Rule name': 'New', Message: 'Down' }, want: rule('New', 'Down') },
])('saves the text of the form input that still has the focus: $typed', async ({ typed, want }) => {
  const respond = vi.fn<() => void>();
  const clicked = new Promise<void>((resolve) => respond.mockImplementation(resolve));
  vi.spyOn(api, 'configForm').mockImplementation(async ({ text, value }) => {
    if (value === undefined) return { text, value: JSON.parse(text) as unknown } as never;
    await clicked;
    return { text: JSON.stringify(value), value } as never;
  });
  const saved = vi.spyOn(api, 'saveConfigFile').mockReturnValue(new Promise(vi.fn()));
  mockApi({ 'GET /config/file': { path, text: rule('Old', '{title}'), commit: 'c' } });
  await renderEditor();
  const user = userEvent.setup();
  for (const [label, text] of Object.entries(typed)) {
    await user.clear(await screen.findByLabelText(label));
    await user.paste(String(text));
  }
  await user.dblClick(screen.getByText('Save to draft'));
  respond();
  await waitFor(() => {
    expect(saved.mock.calls).toEqual([[path, { text: want, base: 'c' }]]);
  });
});

it.each([
  { field: 'Assignee', typed: 'Nobody Here', error: /Nobody Here/ },
  { field: 'Rule name', typed: ' ', error: 'This field is required.' },
])('does not save while “$field” holds text that the file would lose', async ({ field, typed, error }) => {
  const text = '{"label":"Old","kinds":["incident"],"then":{"fields":{"assignee":"me"}}}';
  vi.spyOn(api, 'configForm').mockResolvedValue({ text, value: JSON.parse(text) as unknown } as never);
  const saved = vi.spyOn(api, 'saveConfigFile');
  Element.prototype.scrollIntoView = vi.fn<() => void>();
  const assignee = { name: 'assignee', label: 'Assignee', type: 'ref', rule: 'register', target: 'person' };
  mockApi({
    'GET /config/file': { path, text, commit: 'c' },
    'GET /kinds': {
      kinds: [{ name: 'incident', label: 'Incident', fields: [assignee], states: [], traits: [], may: {} }],
    },
    'GET /people': { rows: [], total: 0 },
  });
  await renderEditor();
  const user = userEvent.setup();
  await user.tripleClick(await screen.findByLabelText(field, { selector: 'input' }));
  await user.paste(typed);
  await user.click(screen.getByText('Save to draft'));
  await waitFor(() => {
    expect(toasts.get().at(-1)?.message).toMatch(/^Not saved/);
  });
  expect(screen.getByText(error, { selector: 'p' })).toBeVisible();
  expect(saved).not.toHaveBeenCalled();
});

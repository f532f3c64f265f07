import { screen, waitFor } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { expect, it, vi } from 'vitest';
import { mockApi, renderWithProviders } from '@test/world';
import { api } from '@/bridge/api';
import { FileEditor } from './FileEditor';

const path = 'chat-rules/announce.yaml';
/** Returns the text of a chat rule. JSON is valid YAML. */
const rule = (label: string, text: string) => `{"label":"${label}","then":{"chat":[{"text":${JSON.stringify(text)}}]}}`;

it.each([
  { typed: { Message: 'Down' }, want: rule('Old', 'Down\n') },
  { typed: { 'Rule name': 'New' }, want: rule('New', '{title}') },
  { typed: { 'Rule name': 'New', Message: 'Down' }, want: rule('New', 'Down\n') },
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
  await renderWithProviders(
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

import { screen, within } from '@testing-library/react';
import { expect, it, vi } from 'vitest';
import { mockApi, renderWithProviders } from '@test/world';
import { CodeView } from './CodeView';

it('previews a runbook without its front matter', async () => {
  const requests = mockApi({ 'POST /markdown/preview': { html: '<p>Rendered</p>' } });
  const body = '# Failover\n\n---\n\nCall Ben.\n';
  const text = `---\n# Imported document\ntitle: Failover\n---\n\n${body}`;
  await renderWithProviders(
    <CodeView path="runbooks/a.md" text={text} isDirty={false} problems={[]} jump={null} write={vi.fn()} save={vi.fn()}>
      {() => null}
    </CodeView>,
  );
  await within(screen.getByRole('region', { name: 'Preview' })).findByText('Rendered');
  expect(requests.find(({ path }) => path === '/markdown/preview')?.body).toEqual({ text: body });
});

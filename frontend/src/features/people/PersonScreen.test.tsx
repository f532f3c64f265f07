import { MantineProvider } from '@mantine/core';
import { QueryClient, QueryClientProvider } from '@tanstack/react-query';
import { render, screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { expect, it, vi } from 'vitest';
import type { FieldView, Meta } from '@/bridge/api.gen';
import { keys } from '@/bridge/keys';
import { Roles } from './PersonScreen';

const field: FieldView = {
  name: 'roles',
  label: 'Roles',
  type: 'choice',
  rule: 'set',
  value: ['technician', 'retired-role'],
  seen: ['edit-1'],
  pending: false,
  conflicts: [],
};
const meta: Meta = {
  sites: [],
  kinds: [
    {
      name: 'person',
      label: 'Person',
      many: 'People',
      title: 'title',
      shared: false,
      fields: [
        {
          name: 'roles',
          label: 'Roles',
          type: 'choice',
          rule: 'set',
          readOnly: false,
          required: false,
          choices: [
            { key: 'technician', label: 'Technician', hint: 'Works on tickets.' },
            { key: 'administrator', label: 'Administrator' },
          ],
        },
      ],
    },
  ],
};

function renderRoles(canEdit: boolean) {
  const save = vi.fn().mockResolvedValue(true);
  const client = new QueryClient({ defaultOptions: { queries: { staleTime: Infinity } } });
  client.setQueryData(keys.meta, meta);
  client.setQueryData(keys.me, { person: null, site: 'LYO', may: { 'person.edit': canEdit } });
  render(
    <MantineProvider>
      <QueryClientProvider client={client}>
        <Roles field={field} edits={{ save }} />
      </QueryClientProvider>
    </MantineProvider>,
  );
  return save;
}

it('grants and revokes roles in separate edits', async () => {
  const user = userEvent.setup();
  const save = renderRoles(true);
  expect(screen.getByRole('checkbox', { name: 'Technician' })).toBeChecked();
  await user.click(screen.getByRole('checkbox', { name: 'Administrator' }));
  expect(save).toHaveBeenLastCalledWith('edit', [{ op: 'add', field: 'roles', value: 'administrator' }]);
  await user.click(screen.getByRole('checkbox', { name: 'Technician' }));
  expect(save).toHaveBeenLastCalledWith('edit', [
    { op: 'remove', field: 'roles', value: 'technician', seen: ['edit-1'] },
  ]);
});

it('shows a role that is no longer configured, so that it can be revoked', () => {
  renderRoles(true);
  expect(screen.getByRole('checkbox', { name: 'retired-role' })).toBeChecked();
});

it('tells users without permission who can change roles', () => {
  renderRoles(false);
  expect(screen.getByRole('checkbox', { name: 'Administrator' })).toBeDisabled();
  expect(screen.getByText('Only an administrator can change this.')).toBeVisible();
});

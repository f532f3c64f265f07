import { MantineProvider } from '@mantine/core';
import { render, screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { expect, it, vi } from 'vitest';
import { LanguageContext } from '@/state/language';
import { DraftFiles } from './fileNames';
import { NoticeList, ProblemList } from './ProblemList';

it('names the entry of a problem, shows the allowed values and opens its line', async () => {
  const open = vi.fn();
  const problem = {
    file: 'sla/a.yaml',
    line: 2,
    column: 1,
    what: 'two is not known',
    allowed: 'one, three',
    meant: 'three',
  };
  render(
    <MantineProvider>
      <DraftFiles value={[{ path: 'sla/a.yaml', label: 'Gold', kind: 'sla', size: 1, changed: true }]}>
        <ProblemList problems={[problem]} open={open} />
      </DraftFiles>
    </MantineProvider>,
  );
  expect(screen.getByText('Allowed: one, three')).toBeVisible();
  expect(screen.getByText('Did you mean “three”?')).toBeVisible();
  await userEvent.click(screen.getByRole('button', { name: 'Go to SLA policies: Gold, line 2' }));
  expect(open).toHaveBeenCalledWith('sla/a.yaml', 2);
});

it('shows ignored settings as neutral notices, in German', async () => {
  const open = vi.fn();
  const what = '„escalate_to“ ist hier nicht bekannt und bewirkt nichts.';
  render(
    <MantineProvider>
      <LanguageContext value="de">
        <NoticeList notices={[{ file: 'sla/a.yaml', line: 27, column: 1, what }]} open={open} />
      </LanguageContext>
    </MantineProvider>,
  );
  expect(screen.getByRole('region', { name: '1 Hinweis' })).toHaveAttribute('data-tone', 'idle');
  expect(screen.getByText('„escalate_to“ ist hier nicht bekannt und bewirkt nichts.')).toBeVisible();
  await userEvent.click(screen.getByRole('button', { name: 'Zu SLA-Richtlinien: A, Zeile 27' }));
  expect(open).toHaveBeenCalledWith('sla/a.yaml', 27);
});

it('renders nothing without problems or notices', () => {
  render(
    <MantineProvider>
      <ProblemList problems={[]} open={vi.fn()} />
      <NoticeList notices={[]} open={vi.fn()} />
    </MantineProvider>,
  );
  expect(screen.queryByRole('region')).toBeNull();
});

it.each([
  [false, 'Fill in “Actions”, which is required.'],
  [true, 'Fill in “then”, which is required.'],
])('names a key as the form does, except beside its YAML (%s)', (showsYamlKeys, shown) => {
  const problem = { file: 'automation/a.yaml', line: 1, column: 1, what: 'Fill in “then”, which is required.' };
  render(
    <MantineProvider>
      <ProblemList problems={[problem]} open={vi.fn()} showsYamlKeys={showsYamlKeys} />
    </MantineProvider>,
  );
  expect(screen.getByText(shown)).toBeVisible();
});

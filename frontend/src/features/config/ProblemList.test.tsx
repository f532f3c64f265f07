import { MantineProvider } from '@mantine/core';
import { render, screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { useState } from 'react';
import { expect, it, vi } from 'vitest';
import { LanguageContext } from '@/state/language';
import { CodeField } from './CodeField';
import { NoticeList, ProblemList } from './ProblemList';

const text = 'one: 1\ntwo: 2\nthree: 3\n';

function EditorWithProblems({
  onSave = () => {},
  onLeave = () => {},
  start = text,
}: {
  onSave?: () => void;
  onLeave?: () => void;
  start?: string;
}) {
  const [value, setValue] = useState(start);
  const [jump, setJump] = useState<{ line: number; count: number } | null>(null);
  return (
    <MantineProvider>
      <CodeField
        label="Text"
        describedBy="hint"
        text={value}
        onChange={setValue}
        errors={new Map([[2, 'two is not known']])}
        jump={jump}
        onSave={onSave}
        onLeave={onLeave}
      />
      <ProblemList
        problems={[
          { file: 'sla/a.yaml', line: 2, column: 1, what: 'two is not known', allowed: 'one, three', meant: 'three' },
        ]}
        open={(_, line) => {
          setJump((before) => ({ line, count: (before?.count ?? 0) + 1 }));
        }}
      />
    </MantineProvider>
  );
}

const field = () => screen.getByRole<HTMLTextAreaElement>('textbox', { name: 'Text' });

it('selects the line of a problem on every click and shows the allowed values', async () => {
  const user = userEvent.setup();
  render(<EditorWithProblems />);
  expect(screen.getByText('Allowed: one, three')).toBeVisible();
  expect(screen.getByText('Did you mean “three”?')).toBeVisible();
  for (let i = 0; i < 2; i++) {
    field().setSelectionRange(0, 0);
    await user.click(screen.getByRole('button', { name: 'Go to sla/a.yaml, line 2' }));
    expect(field()).toHaveFocus();
    expect(field().value.slice(field().selectionStart, field().selectionEnd)).toBe('two: 2');
  }
  expect(field()).toBeInvalid();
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
  await userEvent.click(screen.getByRole('button', { name: 'Zu sla/a.yaml, Zeile 27' }));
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

it('indents on Tab, saves on Ctrl+S and leaves on Escape', async () => {
  const user = userEvent.setup();
  const [onSave, onLeave] = [vi.fn(), vi.fn()];
  render(<EditorWithProblems start="a: b" onSave={onSave} onLeave={onLeave} />);
  await user.click(field());
  field().setSelectionRange(0, 0);
  await user.tab();
  expect(field()).toHaveValue('  a: b');
  expect(field()).toHaveFocus();
  await user.tab({ shift: true });
  expect(field()).toHaveValue('a: b');
  await user.keyboard('{Control>}s{/Control}');
  expect(onSave).toHaveBeenCalledOnce();
  await user.keyboard('{Escape}');
  expect(onLeave).toHaveBeenCalledOnce();
});

import { expect, it } from 'vitest';
import { textsIn } from '@/lib/i18n';
import { entryName } from './fileNames';

const files = [{ path: 'runbooks/restore.md', kind: '', size: 1, changed: false, label: 'Restore a share' }];

it.each([
  ['runbooks/restore.md', 'Restore a share'],
  ['runbooks/first-steps.md', 'First steps'],
  ['automation/vpn.chat-rule.yaml', 'Vpn'],
  ['choices.yaml', 'Choice lists'],
  ['mail/wording.yaml', 'Email templates'],
  ['other/notes.md', 'other/notes.md'],
])('names %s as “%s”', (path, name) => {
  expect(entryName(textsIn('en'), path, files)).toBe(name);
});

it.each([
  ['automation/drucker.yaml', 'Drucker'],
  ['classes/printer.yaml', 'Printer'],
])('shows the label “Drucker” of %s as “%s”', (path, name) => {
  expect(entryName(textsIn('en'), path, [{ path, kind: '', size: 1, changed: false, label: 'Drucker' }])).toBe(name);
});

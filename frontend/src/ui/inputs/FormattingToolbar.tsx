import '@github/markdown-toolbar-element';
import {
  IconBlockquote,
  IconBold,
  IconCode,
  IconHeading,
  IconItalic,
  IconLink,
  IconList,
  IconListNumbers,
} from '@tabler/icons-react';
import { createElement, type KeyboardEvent } from 'react';
import { useText } from '@/state/language';
import { IconButton } from '@/ui/buttons';
import { continueList } from './listContinuation';

/** `style` is the library's name for a format, and `key` applies it together with Ctrl. */
const formats = [
  { name: 'bold', style: 'bold', icon: IconBold, key: 'b' },
  { name: 'italic', style: 'italic', icon: IconItalic, key: 'i' },
  { name: 'heading', style: 'header-2', icon: IconHeading, key: '' },
  { name: 'link', style: 'link', icon: IconLink, key: '' },
  { name: 'bullets', style: 'unordered-list', icon: IconList, key: '' },
  { name: 'numbers', style: 'ordered-list', icon: IconListNumbers, key: '' },
  { name: 'quote', style: 'quote', icon: IconBlockquote, key: '' },
  { name: 'code', style: 'code', icon: IconCode, key: '' },
] as const;

const buttonId = (textareaId: string, format: string) => `${textareaId}-${format}`;

/** Makes Enter continue or end the list in which the caret is. */
function continueListOnEnter(event: KeyboardEvent<HTMLTextAreaElement>): void {
  const { value, selectionStart, selectionEnd } = event.currentTarget;
  const isModified = event.ctrlKey || event.metaKey || event.altKey || event.shiftKey;
  if (isModified || event.nativeEvent.isComposing || selectionStart !== selectionEnd) return;
  const edit = continueList(value, selectionStart);
  if (edit === undefined) return;
  event.preventDefault();
  event.currentTarget.setSelectionRange(edit.start, selectionEnd);
  // No other way of inserting text keeps the browser's undo history.
  document.execCommand('insertText', false, edit.text);
}

/** Handles Ctrl+B, Ctrl+I and Enter in a list for a text area that has a `FormattingToolbar`. Other keys are ignored. */
export function formatOnShortcut(event: KeyboardEvent<HTMLTextAreaElement>): void {
  if (event.key === 'Enter') continueListOnEnter(event);
  const format = formats.find(({ key }) => key === event.key);
  if (format === undefined || !(event.ctrlKey || event.metaKey) || event.altKey) return;
  event.preventDefault();
  document.getElementById(buttonId(event.currentTarget.id, format.name))?.click();
}

/**
 * Buttons that format the selection of a text area as Markdown. Tab skips them, so that forms stay quick to fill in; keyboard users type the
 * Markdown itself.
 */
export function FormattingToolbar({ textareaId, disabled = false }: { textareaId: string; disabled?: boolean }) {
  const t = useText().formatting;
  return createElement(
    'markdown-toolbar',
    { for: textareaId, 'aria-label': t.toolbar, 'data-no-focus': '', style: { display: 'flex' } },
    formats.map(({ name, style, icon: FormatIcon }) => (
      <IconButton
        key={name}
        id={buttonId(textareaId, name)}
        size={26}
        tabIndex={-1}
        disabled={disabled}
        data-md-button={style}
        aria-label={t[name]}
        title={t[name]}
      >
        <FormatIcon size={16} stroke={1.5} aria-hidden />
      </IconButton>
    )),
  );
}

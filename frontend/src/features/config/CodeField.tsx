import { type ClipboardEvent, type KeyboardEvent, useEffect, useRef } from 'react';
import { indent, outdent, lineRange } from '@/lib/indent';
import classes from './config.module.css';

const lineHeight = 20;

interface CodeFieldProps {
  label: string;
  describedBy: string;
  text: string;
  onChange: (text: string) => void;
  /** Error messages by line number. */
  errors: ReadonlyMap<number, string>;
  /** Selects a line. A new count repeats the jump. */
  jump: { line: number; count: number } | null;
  onSave: () => void;
  /** Called on Escape. The parent must move the focus elsewhere. */
  onLeave: () => void;
}

/**
 * A plain text editor with line numbers that marks the lines in `errors` and selects the line that `jump` names. Ctrl+S or Ctrl+Enter
 * saves. Tab indents, so Escape is the way to leave it by keyboard.
 */
export function CodeField({ label, describedBy, text, onChange, errors, jump, onSave, onLeave }: CodeFieldProps) {
  const numbers = useRef<HTMLDivElement>(null);
  const area = useRef<HTMLTextAreaElement>(null);
  const lines = text.split('\n').length;
  const lastJump = useRef(0);
  useEffect(() => {
    const field = area.current;
    if (field === null || jump === null || lastJump.current === jump.count) return;
    lastJump.current = jump.count;
    const [from, to] = lineRange(field.value, jump.line);
    field.focus();
    field.setSelectionRange(from, to);
    field.scrollTop = Math.max(0, (jump.line - 1) * lineHeight - field.clientHeight / 3);
  }, [jump]);

  const onKeyDown = (event: KeyboardEvent<HTMLTextAreaElement>) => {
    const field = event.currentTarget;
    if (event.key === 'Tab' && !event.ctrlKey && !event.altKey && !event.metaKey) {
      event.preventDefault();
      const edit = (event.shiftKey ? outdent : indent)(field.value, field.selectionStart, field.selectionEnd);
      replaceRange(field, edit.from, edit.to, edit.text);
      field.setSelectionRange(edit.select[0], edit.select[1]);
      onChange(field.value);
    } else if (event.key === 'Escape') {
      event.preventDefault();
      event.stopPropagation();
      onLeave();
    } else if ((event.key === 's' || event.key === 'Enter') && (event.ctrlKey || event.metaKey)) {
      event.preventDefault();
      onSave();
    }
  };
  return (
    <div className={classes.code}>
      <div className={classes.numbers} ref={numbers} aria-hidden>
        {Array.from({ length: lines }, (_, i) => (
          <div key={i} data-bad={errors.has(i + 1)} title={errors.get(i + 1)}>
            {i + 1}
          </div>
        ))}
      </div>
      <textarea
        ref={area}
        className={classes.text}
        aria-label={label}
        aria-describedby={describedBy}
        aria-invalid={errors.size > 0}
        spellCheck={false}
        autoCapitalize="off"
        autoComplete="off"
        wrap="off"
        value={text}
        onChange={(e) => {
          onChange(e.currentTarget.value);
        }}
        onPaste={pasteWithoutTabs(onChange)}
        onKeyDown={onKeyDown}
        onScroll={(e) => {
          if (numbers.current !== null) numbers.current.scrollTop = e.currentTarget.scrollTop;
        }}
      />
    </div>
  );
}

/** Returns a paste handler that replaces tabs with spaces, because YAML does not allow tabs. */
function pasteWithoutTabs(onChange: (text: string) => void) {
  return (event: ClipboardEvent<HTMLTextAreaElement>) => {
    const pasted = event.clipboardData.getData('text/plain');
    if (!pasted.includes('\t')) return;
    event.preventDefault();
    const field = event.currentTarget;
    replaceRange(field, field.selectionStart, field.selectionEnd, pasted.replaceAll('\t', '  '));
    onChange(field.value);
  };
}

/** Replaces a range of the text, through the browser's undo history where that is supported. */
function replaceRange(field: HTMLTextAreaElement, from: number, to: number, text: string): void {
  field.setSelectionRange(from, to);
  if (
    typeof document.execCommand === 'function' &&
    document.execCommand(text === '' ? 'delete' : 'insertText', false, text)
  )
    return;
  field.setRangeText(text, from, to, 'end');
}

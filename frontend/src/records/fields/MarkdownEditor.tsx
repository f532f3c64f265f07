import { SegmentedControl, Textarea } from '@mantine/core';
import { useDebouncedValue } from '@mantine/hooks';
import { useQuery } from '@tanstack/react-query';
import { type KeyboardEvent, useId, useState } from 'react';
import { queries } from '@/bridge/queries';
import { useText } from '@/state/language';
import { Html } from '../Html';
import classes from './MarkdownEditor.module.css';
import { FormattingToolbar, formatOnShortcut } from '@/ui/inputs/FormattingToolbar';
import { useCaretAtEnd } from '@/ui/useCaretAtEnd';

export interface MarkdownEditorProps {
  label: string;
  value: string;
  onChange: (text: string) => void;
  minRows?: number;
  autoFocus?: boolean;
  /** shows the label; otherwise only screen readers get it */
  showLabel?: boolean;
  /** shows the text and the preview side by side if there is room */
  sideBySide?: boolean;
  onKeyDown?: (event: KeyboardEvent) => void;
}

/** A Markdown editor with a formatting toolbar and a server-rendered preview. */
export function MarkdownEditor({
  label,
  value,
  onChange,
  minRows = 6,
  autoFocus = false,
  showLabel = false,
  sideBySide = false,
  onKeyDown,
}: MarkdownEditorProps) {
  const t = useText();
  const [mode, setMode] = useState<'write' | 'preview'>('write');
  const box = useCaretAtEnd();
  const textareaId = useId();
  const area = (
    <Textarea
      ref={box}
      id={textareaId}
      aria-label={label}
      value={value}
      onChange={(e) => {
        onChange(e.currentTarget.value);
      }}
      autosize
      minRows={minRows}
      maxRows={30}
      autoFocus={autoFocus}
      onKeyDown={(event) => {
        formatOnShortcut(event);
        onKeyDown?.(event);
      }}
    />
  );
  return (
    <div className={classes.editor}>
      {sideBySide ? (
        <div className={classes.sides}>
          {area}
          <section className={classes.preview} aria-label={t.common.preview}>
            <MarkdownPreview text={value} />
          </section>
        </div>
      ) : mode === 'write' ? (
        area
      ) : (
        <section className={classes.preview} aria-label={t.common.preview}>
          <MarkdownPreview text={value} />
        </section>
      )}
      {/* Displayed above the text but placed after it in the DOM, so that Tab from the previous field lands in the text. */}
      <div className={classes.bar}>
        {showLabel && <span className={classes.label}>{label}</span>}
        {!sideBySide && (
          <SegmentedControl
            size="xs"
            value={mode}
            onChange={(next) => {
              setMode(next === 'preview' ? 'preview' : 'write');
            }}
            aria-label={`${label}: ${t.common.write} / ${t.common.preview}`}
            data={[
              { value: 'write', label: t.common.write },
              { value: 'preview', label: t.common.preview },
            ]}
          />
        )}
        <FormattingToolbar textareaId={textareaId} disabled={mode === 'preview'} />
        <span className={classes.hint}>{t.common.markdownHint}</span>
      </div>
    </div>
  );
}

const debounceMs = 150;

/** Shows Markdown as the server renders it. */
export function MarkdownPreview({ text }: { text: string }) {
  const t = useText();
  const [debouncedText] = useDebouncedValue(text, debounceMs);
  const { data } = useQuery({ ...queries.preview(debouncedText), enabled: debouncedText.trim() !== '' });
  if (debouncedText.trim() === '') return <span className="faint">{t.common.empty}</span>;
  return data === undefined ? (
    <div className="prose" style={{ whiteSpace: 'pre-wrap' }}>
      {debouncedText}
    </div>
  ) : (
    <Html html={data.html} />
  );
}

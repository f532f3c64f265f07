import { useDebouncedValue } from '@mantine/hooks';
import { useQuery } from '@tanstack/react-query';
import { type KeyboardEvent, useRef, useState } from 'react';
import { queries } from '@/bridge/queries';
import { draftPicturesIn, picturePath, withAttachedPictures, withoutDraftPicture } from '@/lib/pictures';
import { draftFileUrl } from '@/state/draftFiles';
import { useText } from '@/state/language';
import { DraftFileList } from '../attachments/DraftFileList';
import { FormattingToolbar } from '../editor/FormattingToolbar';
import { InsertPictureButton } from '../editor/InsertPictureButton';
import { MarkdownInput } from '../editor/MarkdownInput';
import type { TextBox } from '../editor/textBox';
import { Html } from '../Html';
import classes from './MarkdownEditor.module.css';
import { useFileInput } from './useFileInput';
import { SegmentedControl } from '@/ui/SegmentedControl';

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
  /** accepts pictures; whoever saves the text must attach them with `useDraftAttachments` */
  pictures?: boolean;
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
  pictures = false,
  onKeyDown,
}: MarkdownEditorProps) {
  const t = useText();
  const [mode, setMode] = useState<'write' | 'preview'>('write');
  const box = useRef<TextBox>(null);
  const fileInput = useFileInput(box, pictures);
  const draftPictures = draftPicturesIn(value);
  return (
    <div className={classes.editor}>
      <div className={sideBySide ? classes.sides : undefined}>
        {mode === 'write' && (
          <MarkdownInput
            boxRef={box}
            label={label}
            value={value}
            onChange={onChange}
            showsPictures={pictures}
            {...fileInput.handlers}
            minRows={minRows}
            maxRows={30}
            autoFocus={autoFocus}
            onKeyDown={onKeyDown}
          />
        )}
        {(sideBySide || mode === 'preview') && (
          <section className={classes.preview} aria-label={t.common.preview}>
            <MarkdownPreview text={value} />
          </section>
        )}
      </div>
      {mode === 'write' && (
        <DraftFileList
          label={t.draftFiles.pictures}
          items={draftPictures}
          onRemove={(item) => {
            onChange(withoutDraftPicture(value, item));
          }}
        />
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
        <FormattingToolbar boxRef={box} disabled={mode === 'preview'} />
        {pictures && <InsertPictureButton disabled={mode === 'preview'} onChoose={fileInput.embed} />}
        <span className={classes.hint}>{t.common.markdownHint}</span>
      </div>
    </div>
  );
}

const debounceMs = 150;

/** The server renders only pictures that are attachments, so the preview passes a draft's pictures off as those of this record. */
const noRecord = '00000000-0000-0000-0000-000000000000';
const draftPictureSource = new RegExp(` src="${picturePath(noRecord, '([0-9a-f-]{36})')}"`, 'g');

/** Points the draft pictures in rendered HTML to their content on this page. */
function withDraftPictures(html: string): string {
  return html.replace(draftPictureSource, (_, item: string) => {
    const url = draftFileUrl(item);
    return url === undefined ? '' : ` src="${url}"`;
  });
}

/** Shows Markdown as the server renders it, including the pictures that are not attached yet. */
export function MarkdownPreview({ text }: { text: string }) {
  const t = useText();
  const [debouncedText] = useDebouncedValue(text, debounceMs);
  const { data } = useQuery({
    ...queries.preview(withAttachedPictures(debouncedText, noRecord)),
    enabled: debouncedText.trim() !== '',
  });
  if (debouncedText.trim() === '') return <span className="faint">{t.common.empty}</span>;
  return data === undefined ? (
    <div className="prose" style={{ whiteSpace: 'pre-wrap' }}>
      {debouncedText}
    </div>
  ) : (
    <Html html={withDraftPictures(data.html)} />
  );
}

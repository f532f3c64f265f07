import {
  type CSSProperties,
  type DOMAttributes,
  type KeyboardEvent,
  type RefObject,
  useCallback,
  useEffect,
  useRef,
  useState,
} from 'react';
import { picturesIn } from '@/lib/pictures';
import { formatOnShortcut } from './FormattingToolbar';
import { GrowingTextarea } from './GrowingTextarea';
import type { InlinePictureEditor } from './InlinePictureEditor';
import { caretAt, type TextBox, type TextBoxProps, type TextRange } from './textBox';
import { useCopiedPictures } from './useCopiedPictures';

interface MarkdownInputProps
  extends Omit<TextBoxProps, 'ref'>, Pick<DOMAttributes<HTMLElement>, 'onPaste' | 'onDragOver' | 'onDrop'> {
  boxRef: RefObject<TextBox | null>;
  minRows: number;
  maxRows: number;
  showsPictures: boolean;
  autoFocus?: boolean;
  /** sees each key first; preventing its default keeps it from the editor */
  onKeyDown?: ((event: KeyboardEvent) => void) | undefined;
}

/** Returns a ref that passes the selection and the focus from a text box to the one that replaces it. The first starts at the text's end. */
function useHandover(boxRef: RefObject<TextBox | null>, autoFocus: boolean) {
  const previous = useRef<{ selection?: TextRange; hasFocus: boolean }>({ hasFocus: autoFocus });
  return useCallback(
    (box: TextBox | null) => {
      const replaced = boxRef.current;
      if (replaced !== null) previous.current = { selection: replaced.selection(), hasFocus: replaced.hasFocus() };
      boxRef.current = box;
      box?.select(previous.current.selection ?? caretAt(box.text().length));
      if (previous.current.hasFocus) box?.focus();
    },
    [boxRef],
  );
}

/**
 * Edits Markdown, and shows its pictures in their places. It is a text area until the text has a picture, so most texts never load
 * CodeMirror, and typing continues while it loads or if it fails to. It is a text area again once its owner has cleared the text.
 */
export function MarkdownInput({
  boxRef,
  minRows,
  maxRows,
  showsPictures,
  autoFocus = false,
  onKeyDown,
  onPaste,
  onDragOver,
  onDrop,
  ...field
}: MarkdownInputProps) {
  const attach = useHandover(boxRef, autoFocus);
  const clipboardHandlers = useCopiedPictures(boxRef, showsPictures);
  const [loaded, setLoaded] = useState<{ Editor: typeof InlinePictureEditor; earlierText: string }>();
  const [isComposing, setComposing] = useState(false);
  const needsEditor = loaded === undefined && showsPictures && picturesIn(field.value).length > 0;
  const earlierText = useRef(field.value);
  useEffect(() => {
    if (!needsEditor) earlierText.current = field.value;
  });
  useEffect(() => {
    // Replacing the text area would abort an input method's composition.
    if (!needsEditor || isComposing) return undefined;
    let isWanted = true;
    import('./codeMirror').then(
      ({ InlinePictureEditor: Editor }) => {
        if (isWanted) setLoaded({ Editor, earlierText: earlierText.current });
      },
      () => undefined,
    );
    return () => {
      isWanted = false;
    };
  }, [needsEditor, isComposing]);
  return (
    // The events come from the text box inside.
    // oxlint-disable-next-line jsx-a11y/no-static-element-interactions
    <div
      data-attach-zone
      style={{ '--min-rows': minRows, '--max-rows': maxRows } as CSSProperties}
      onKeyDownCapture={(event) => {
        if (event.nativeEvent.isComposing) return;
        onKeyDown?.(event);
        if (!event.defaultPrevented && boxRef.current !== null) formatOnShortcut(event, boxRef.current);
      }}
      onCompositionStart={() => {
        setComposing(true);
      }}
      onCompositionEnd={() => {
        setComposing(false);
      }}
      {...clipboardHandlers}
      onPaste={onPaste}
      onDragOver={onDragOver}
      onDrop={onDrop}
    >
      {loaded === undefined ? (
        <GrowingTextarea ref={attach} {...field} />
      ) : (
        <loaded.Editor
          ref={attach}
          {...field}
          earlierText={loaded.earlierText}
          onCleared={() => {
            setLoaded(undefined);
          }}
        />
      )}
    </div>
  );
}

import { Button, TextInput } from '@mantine/core';
import { useEffect, useRef } from 'react';
import type { FieldView } from '@/bridge/api.gen';
import { fieldLabel } from '@/lib/i18n';
import type { RecordEdits } from '@/state/edits';
import { useText } from '@/state/language';
import { PendingDot } from '@/ui/PendingDot';
import { DraftHint } from './DraftHint';
import { FieldConflict } from './ConflictCard';
import classes from './longText.module.css';
import { useFieldEdit } from './useFieldEdit';
import { useFocusAfterEditing } from './useFocusAfterEditing';

/**
 * A record's title as its heading, edited in place unless it is read-only. Enter saves, and so does leaving the input after typing. Escape
 * sets the text aside as a draft, which only its own button resumes. A sync conflict in the title appears below. Each change of openSignal
 * opens the input, as a click does.
 */
export function TitleField({
  recordId,
  field,
  edits,
  openSignal = 0,
}: {
  recordId: string;
  field: FieldView;
  edits: RecordEdits;
  openSignal?: number;
}) {
  const t = useText();
  const edit = useFieldEdit(recordId, field, edits);
  const editButton = useFocusAfterEditing(edit.editing !== null);
  const label = fieldLabel(t, field.label);
  const text = typeof field.value === 'string' ? field.value : '';
  const begin = edit.beginFromSaved;
  const readOnly = field.readOnly === true;
  // A draft that was left with Escape must not be saved merely because its editor was opened and closed.
  const hasTyped = useRef(false);
  const handledSignal = useRef(0);
  useEffect(() => {
    if (openSignal === handledSignal.current) return;
    handledSignal.current = openSignal;
    if (!readOnly) begin();
  }, [openSignal, begin, readOnly]);
  return (
    <>
      <div className={classes.title} data-field={field.name}>
        {edit.editing === null ? (
          <h1 dir="auto">
            {readOnly ? (
              text
            ) : (
              <button
                ref={editButton}
                type="button"
                className={classes.titleButton}
                onClick={begin}
                title={t.ticket.editTitle}
              >
                {text === '' ? t.ticket.noTitle : text}
              </button>
            )}
          </h1>
        ) : (
          <TextInput
            className={classes.titleInput ?? ''}
            size="md"
            aria-label={label}
            autoFocus
            value={typeof edit.editing.value === 'string' ? edit.editing.value : ''}
            onChange={(e) => {
              hasTyped.current = true;
              edit.change(e.currentTarget.value);
            }}
            onFocus={() => {
              hasTyped.current = false;
            }}
            onBlur={() => {
              if (hasTyped.current) void edit.commit();
              else edit.leave();
            }}
            onKeyDown={(event) => {
              if (event.key === 'Enter') void edit.commit();
              else if (event.key === 'Escape') edit.leave();
              else return;
              event.preventDefault();
              event.stopPropagation();
            }}
          />
        )}
        {field.pending && <PendingDot />}
      </div>
      {edit.hasDraft && edit.editing === null && (
        <div className={classes.head}>
          <DraftHint draftKey={edit.draftKey} className={classes.draft} />
          <Button size="compact-xs" variant="subtle" disabled={readOnly} onClick={edit.begin}>
            {t.tickets.resume}
          </Button>
          <Button size="compact-xs" variant="subtle" color="gray" onClick={edit.discard}>
            {t.common.discardDraft}
          </Button>
        </div>
      )}
      <FieldConflict
        field={field}
        label={label}
        display={text}
        resolve={(value, display) => void edits.resolveConflict(field, value, display)}
        edit={begin}
      />
    </>
  );
}

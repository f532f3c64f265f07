import { Button, Kbd } from '@mantine/core';
import { useWindowEvent } from '@mantine/hooks';
import { useQueryClient } from '@tanstack/react-query';
import {
  type KeyboardEvent,
  type ReactNode,
  type SyntheticEvent,
  useEffect,
  useLayoutEffect,
  useRef,
  useState,
} from 'react';
import type { MutationRequest, RecordView } from '@/bridge/api.gen';
import type { Catalogue } from '@/lib/i18n';
import { newId } from '@/lib/ids';
import { containsFolder } from '@/records/attachments/useFileDrop';
import { DraftHint } from '@/records/fields/DraftHint';
import { dropUnusedDraftFiles } from '@/state/draftFiles';
import { useDraft } from '@/state/drafts';
import { type SendWithTransition, updateCachedRecord } from '@/state/edits';
import { useText } from '@/state/language';
import { toast, toastError } from '@/state/toasts';
import { pushIrreversible, trackEdit } from '@/state/undo';
import { TextButton } from '@/ui/buttons';
import { SegmentedControl } from '@/ui/SegmentedControl';
import { InsertPictureButton } from '../editor/InsertPictureButton';
import { MarkdownInput } from '../editor/MarkdownInput';
import type { Completion, TextBox } from '../editor/textBox';
import { fetchMentionsOf, mentionMutations, useMentions, useMentionsOf } from './mentions';
import { MentionNotice } from './MentionNotice';
import { Presence } from './Presence';
import { useCannedResponses } from './CannedResponses';
import classes from './conversation.module.css';
import { AddFilesButton, ComposerFiles } from './ComposerFiles';
import {
  type ComposerKind,
  type Draft,
  emptyDraft,
  isDraft,
  unsentDraft,
  withAttachedFiles,
  withParagraph,
  withText,
} from './composerDraft';
import { SaveCannedResponse } from './SaveCannedResponse';
import { useDraftFiles } from './useDraftFiles';

/** A reply or note as it is stored. Without a list of files, the text determines which files are sent with a reply. */
export interface NewEntry {
  text: string;
  item: string;
  files?: string[];
}

/** What a ticket adds to the composer so that it can address emails. */
export interface ComposerEmail {
  /** the name of the draft that the kind `side` shows */
  sideDraft: string;
  /** the header takes the focus when the composer opens, instead of the text */
  focusesHeader: boolean;
  isReady: (draft: Draft) => boolean;
  /** renders the button that shows a collapsed header */
  renderOpener: (draft: Draft) => ReactNode;
  renderHeader: (draft: Draft, setDraft: (draft: Draft) => void, isFocused: boolean) => ReactNode;
  renderForwarded: (draft: Draft, setDraft: (draft: Draft) => void) => ReactNode;
  /** the internal files that the open side draft may include */
  internalFiles: readonly string[];
  /** called with the draft of each saved entry, which it makes undoable */
  onSaved: (draft: Draft) => void;
}

/** Returns the texts that differ between replies, notes and side conversations. */
function textsFor({ ticket, correspondence }: Catalogue) {
  return {
    reply: { name: ticket.reply, hint: ticket.replyHint, placeholder: ticket.replyPlaceholder, send: ticket.send },
    note: { name: ticket.note, hint: ticket.noteHint, placeholder: ticket.notePlaceholder, send: ticket.addNote },
    side: correspondence.composer,
  };
}

interface ComposerProps {
  id: string;
  kind: ComposerKind;
  /** the team to which the record is restricted, if any */
  restrictedTo?: RecordView['restrictedTo'];
  /** the record's fields; a reply does not offer the pictures that they embed */
  fields?: RecordView['fields'];
  /** omit this to hide the switch between reply and note */
  onKind?: (kind: ComposerKind, byArrowKey: boolean) => void;
  /** focuses the choice of the kind on mounting, so that the next arrow key still changes it */
  focusesKind?: boolean;
  /** saves the entry; its item ID makes a retry idempotent */
  saveEntry: (
    kind: ComposerKind,
    entry: NewEntry,
    along: readonly MutationRequest[],
    draft: Draft,
    setsStatus: boolean,
  ) => Promise<RecordView>;
  email?: ComposerEmail;
  /** the record can have attachments */
  allowsFiles: boolean;
  /** incremented to move the focus to the text field */
  focusSignal: number;
  /** renders suggestions for the current text; `add` appends to the text */
  renderSuggestions?: (text: string, add: (more: string) => void) => ReactNode;
  /** renders further ways to send, beside the send button */
  renderSendOptions?: (send: SendWithTransition, disabled: boolean, text: string) => ReactNode;
  /** called after the send button or Ctrl+Enter has saved an entry */
  onSent?: (saved: RecordView, along: readonly MutationRequest[]) => void;
}

/** Scrolls the suggestions into view whenever they resize while the text box has focus. Returns a function that stops this. */
function keepInView(offers: HTMLDivElement): () => void {
  const growth = new ResizeObserver(() => {
    if (offers.parentElement?.querySelector('[role=textbox]:focus') instanceof Element)
      offers.scrollIntoView({ block: 'nearest' });
  });
  growth.observe(offers);
  return () => {
    growth.disconnect();
  };
}

/**
 * Writes and sends a reply or an internal note (`kind`), each with its own draft, and offers formatting, attachments, canned
 * responses and mentions. A canned response's field edits are saved with the text unless the user drops them.
 * Ctrl+Enter sends. Only a ticket's entries can be undone. A change of `focusSignal` focuses the text field.
 */
export function Composer({
  id,
  kind,
  restrictedTo,
  fields,
  onKind,
  focusesKind,
  saveEntry,
  email,
  allowsFiles,
  focusSignal,
  renderSuggestions,
  renderSendOptions,
  onSent,
}: ComposerProps) {
  const t = useText();
  const draftKey = `${id}/${kind === 'side' && email !== undefined ? email.sideDraft : kind}`;
  const client = useQueryClient();
  const [draft, setDraft] = useDraft<Draft>(draftKey, emptyDraft, isDraft);
  const [busy, setBusy] = useState(false);
  const [additions, setAdditions] = useState(0);
  const [isOpen, setOpen] = useState(false);
  const [lineBeforeCaret, setLineBeforeCaret] = useState('');
  const [toolbar, setToolbar] = useState<HTMLElement | null>(null);
  const box = useRef<TextBox>(null);
  const section = useRef<HTMLElement>(null);
  const focusesHeader = email?.focusesHeader === true;
  // An ordinary effect could run after the next key, which would then be taken for a shortcut.
  useLayoutEffect(() => {
    if (focusSignal + additions > 0 && !focusesHeader) box.current?.focus();
  }, [focusSignal, additions, focusesHeader]);
  useEffect(() => {
    if (!isOpen || section.current?.querySelector('[role=textbox]:focus') === null) return;
    // Focusing reveals only the caret. It comes last, in case the composer is taller than the window.
    section.current?.scrollIntoView({ block: 'nearest' });
    box.current?.focus();
  }, [focusSignal, additions, isOpen]);
  // Closing on blur would move the page between the press and the release of a click.
  useWindowEvent('click', (event) => {
    const places = [...event.composedPath(), document.activeElement];
    const isInUse = (place: unknown) =>
      place instanceof Element && (section.current?.contains(place) === true || place.matches('[data-portal]'));
    if (!places.some(isInUse)) setOpen(false);
  });
  const isIdle = !isOpen && kind !== 'side' && withText(draft, draft.text) === emptyDraft;
  const texts = textsFor(t);
  const kinds: ComposerKind[] = email === undefined ? ['reply', 'note'] : ['reply', 'note', 'side'];
  const files = useDraftFiles({
    id,
    kind,
    boxRef: box,
    fields,
    draft,
    setDraft,
    internalFiles: email?.internalFiles ?? [],
  });
  const outgoing = withAttachedFiles(draft, id, files.included);
  const sendable =
    `${draft.text}${draft.forwarded ?? ''}`.trim() !== '' && files.ready && email?.isReady(draft) !== false;
  const save: SendWithTransition = async (transition) => {
    if (!sendable || busy) return null;
    setBusy(true);
    try {
      if (!(await files.attachLocal())) return null;
      const setsStatus = transition.length > 0;
      // The chosen status replaces that of a canned response.
      const along = (draft.along?.changes ?? []).filter(({ op }) => op !== 'transition' || !setsStatus);
      const mentioned = await fetchMentionsOf(client, draft.text, draft.mentions ?? []);
      const updated = await saveEntry(
        kind,
        { text: outgoing.text, item: draft.item, files: files.included.map(({ item }) => item) },
        [...along, ...mentionMutations(mentioned), ...transition],
        outgoing,
        setsStatus,
      );
      updateCachedRecord(client, updated);
      setDraft(unsentDraft(draftKey, draft));
      dropUnusedDraftFiles();
      if (email === undefined) pushIrreversible(kind, updated);
      else email.onSaved(outgoing);
      if (!setsStatus) onSent?.(updated, along);
      return updated;
    } catch (error) {
      toastError(error);
      return null;
    } finally {
      setBusy(false);
    }
  };
  const send = () => trackEdit(save([]));
  const complete = (length: number, completion: Completion): Draft => {
    box.current?.complete(length, completion);
    return { ...draft, item: newId(), text: box.current?.text() ?? draft.text };
  };
  const cannedResponses = useCannedResponses(
    id,
    kind === 'note',
    lineBeforeCaret,
    (length, { text, changes, says }) => {
      const { along: _along, ...kept } = complete(length, { markdown: text });
      setDraft(changes.length === 0 ? kept : { ...kept, along: { changes, says } });
    },
  );
  const mentionSuggestions = useMentions(lineBeforeCaret, (length, mention) => {
    setDraft({ ...complete(length, { text: `@${mention.name} ` }), mentions: [...(draft.mentions ?? []), mention] });
  });
  const mentions = useMentionsOf(draft.text, draft.mentions ?? []);
  const add = (more: string) => {
    setDraft(withParagraph(draft, more));
    setAdditions(additions + 1);
  };
  const takeFiles = (event: SyntheticEvent, transfer: DataTransfer) => {
    if (transfer.files.length === 0 || event.isDefaultPrevented()) return;
    event.preventDefault();
    if (allowsFiles) files.add([...transfer.files], true);
    else toast({ tone: 'bad', message: t.common.textOnly });
  };
  const onKeyDown = (event: KeyboardEvent) => {
    if (cannedResponses.onKey(event) || mentionSuggestions.onKey(event)) return;
    if (event.key === 'Enter' && (event.ctrlKey || event.metaKey)) {
      event.preventDefault();
      void send();
    } else if (event.key === 'Escape') {
      event.preventDefault();
      if (event.target instanceof HTMLElement) event.target.blur();
      // WebKit would keep typing at a caret that stays behind.
      getSelection()?.removeAllRanges();
      setOpen(false);
    }
  };
  return (
    // The paper clip does the same for the keyboard.
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-element-interactions
    <section
      ref={section}
      className={classes.composer}
      data-attach-zone
      data-kind={kind}
      data-idle={isIdle || undefined}
      onDrop={(event) => {
        if (!containsFolder(event.nativeEvent)) takeFiles(event, event.dataTransfer);
      }}
      aria-label={texts[kind].name}
    >
      <div className="wrappingRow">
        {onKind !== undefined && (
          <SegmentedControl
            size="xs"
            value={kind}
            onChange={(next) => {
              onKind(next, false);
            }}
            onArrowKey={(next) => {
              onKind(next, true);
            }}
            takesFocus={focusesKind}
            aria-label={`${t.ticket.reply} / ${t.ticket.note}`}
            data={kinds.map((value) => ({ value, label: texts[value].name }))}
          />
        )}
        <span className={`${classes.composerHint ?? ''} ${classes.visibility ?? ''}`}>
          {kind === 'note' && onKind === undefined ? t.record.internalNote : texts[kind].hint}
        </span>
        <span className={classes.composerTools}>
          <span ref={setToolbar} className={classes.formats} />
          {allowsFiles && (
            <InsertPictureButton
              onChoose={(pictures) => {
                files.add(pictures, true);
              }}
            />
          )}
          {allowsFiles && <AddFilesButton kind={kind} files={files} />}
        </span>
      </div>
      {email?.renderHeader(draft, setDraft, focusSignal > 0)}
      <MarkdownInput
        boxRef={box}
        minRows={isIdle ? 1 : 2}
        maxRows={10}
        acceptsPictures={allowsFiles}
        toolbar={toolbar}
        waitsForFocus
        data-conversation
        onCaret={setLineBeforeCaret}
        onFocus={() => {
          setOpen(true);
        }}
        label={texts[kind].placeholder}
        placeholder={texts[kind].placeholder}
        value={draft.text}
        onKeyDown={onKeyDown}
        onPaste={(event) => {
          // Office programs copy a picture of the text together with the text.
          if (!event.clipboardData.types.includes('text/plain')) takeFiles(event, event.clipboardData);
        }}
        onChange={(text) => {
          setDraft(withText(draft, text));
        }}
      />
      {email?.renderForwarded(draft, setDraft)}
      {allowsFiles && <ComposerFiles kind={kind} files={files} />}
      <Presence id={id} text={draft.text} />
      {cannedResponses.list}
      {mentionSuggestions.list}
      <MentionNotice team={restrictedTo?.id ?? ''} mentions={mentions} />
      {draft.along !== undefined && (
        <div className="wrappingRow">
          <span className={classes.composerHint}>{t.ticket.alsoApplies({ edits: draft.along.says.join(' · ') })}</span>
          <TextButton
            onClick={() => {
              const { along: _along, ...kept } = draft;
              setDraft(kept);
            }}
          >
            {t.ticket.onlyText}
          </TextButton>
        </div>
      )}
      <div className="wrappingRow">
        <Button onClick={() => void send()} loading={busy} disabled={!sendable}>
          {texts[kind].send}
        </Button>
        <Kbd>{t.ticket.sendKey}</Kbd>
        {renderSendOptions?.(save, !sendable || busy, outgoing.text)}
        {email?.renderOpener(draft)}
        {/* Everybody can read canned responses, so those of a restricted record would leak. */}
        {restrictedTo === undefined && <SaveCannedResponse text={draft.text} isNote={kind === 'note'} />}
        <span className={classes.composerHint}>
          {t.ticket.cannedResponsesHint} · {t.mentions.hint}
        </span>
        {draft.text !== '' && <DraftHint draftKey={draftKey} className={classes.composerHint} />}
      </div>
      <div ref={keepInView} className={classes.help}>
        {renderSuggestions?.(draft.text, add)}
      </div>
    </section>
  );
}

import { Alert, CopyButton, Tabs, Tooltip } from '@mantine/core';
import { IconArrowLeft, IconCopy, IconGitMerge } from '@tabler/icons-react';
import { useQuery, useQueryClient } from '@tanstack/react-query';
import { useNavigate } from '@tanstack/react-router';
import { useEffect, useState } from 'react';
import { AnswerQuestions } from './AnswerQuestions';
import { api } from '@/bridge/api';
import { setWindowTitle } from '@/bridge/window';
import type { MutationRequest, RecordView, TicketView } from '@/bridge/api.gen';
import type { Mutation } from '@/bridge/types';
import { useRecordEdits, withClaim, withStartOfWork } from '@/state/edits';
import { appendToDraft, type ComposerKind, type Draft, initialComposer } from '@/records/conversation/composerDraft';
import { useText } from '@/state/language';
import { ticketReturnAddress } from '@/state/listMemory';
import { rememberOpened } from '@/state/recent';
import { useMay } from '@/state/metadata';
import { type Shortcut, useShortcuts } from '@/state/shortcuts';
import { describeEdit, pushFollowUp } from '@/state/undo';
import { ButtonTooltip } from '@/ui/ButtonTooltip';
import { RelativeTime } from '@/ui/RelativeTime';
import { ApprovalCard } from '@/records/approval/ApprovalCard';
import layout from '@/records/page/RecordPage.module.css';
import { RecordPager } from '@/records/page/RecordPager';
import { EditsSinceDecision } from '@/records/approval/EditsSinceDecision';
import { ParkedCard } from '@/records/fields/ParkedCard';
import { TitleField } from '@/records/fields/TitleField';
import { Tasks } from '@/records/page/Tasks';
import { History } from '@/records/page/History';
import { numberOf, RecordLink } from '@/records/links';
import { IncompleteNotice } from '@/records/IncompleteNotice';
import { RemovedFields } from '@/records/RemovedFields';
import { DoubleWorkNotices } from '@/records/page/DoubleWorkCard';
import { UpdateRequired } from '@/records/UpdateRequired';
import { PendingDot } from '@/ui/PendingDot';
import { MacroButton } from '@/records/macros/MacroButton';
import { PdfActions } from '@/records/pdf/PdfActions';
import { RestrictButton } from '@/records/restriction/RestrictButton';
import { RestrictionBadge } from '@/records/restriction/RestrictionBadge';
import { LoadedRecord } from '@/records/LoadedRecord';
import { OnSite } from '@/records/visits/OnSite';
import { Composer, type NewEntry } from '@/records/conversation/Composer';
import { useMarkMentionRead } from '@/records/conversation/mentions';
import { MarkUnreadButton } from '@/records/unread/MarkUnreadButton';
import { ReadMarker } from '@/records/unread/ReadMarker';
import { SuggestedArticles } from './SuggestedArticles';
import { defaultSideDraft } from './email/emailDraft';
import { SideConversations } from './email/SideConversations';
import { useEmailComposer } from './email/useEmailComposer';
import { BlockSenderButton } from './BlockSenderButton';
import { CopyNotice } from './CopyNotice';
import { FulfilmentGuide } from './FulfilmentGuide';
import { DueTime } from './DueTime';
import { FollowUp } from './FollowUp';
import { isCopy, isWorkedOnElsewhere } from './redirect';
import { ConvertButton } from './ConvertButton';
import { MergeButton, MergedTickets } from './MergeButton';
import { TransferButton, TransferNotice } from './SiteTransfer';
import { Alerts } from './Alerts';
import { MajorIncidentLink } from './MajorIncidentLink';
import { ChildTickets } from './ChildTickets';
import { RecentChanges } from './RecentChanges';
import { CreateProblemAction, RelatedProblem } from './RelatedProblem';
import { useTicketWithSections } from './prefetch';
import { isRejected, Properties } from './Properties';
import { ResubmitButton } from './ResubmitButton';
import classes from './ticket.module.css';
import { ReplySuggestions } from './ReplySuggestions';
import { LeaverCredentials } from '@/entities/connection/LeaverCredentials';
import { AlertLog } from '@/entities/connection/AlertLog';
import { Invitation, MessageLog } from '@/entities/connection/MessageLog';
import { SectionLinks } from './SectionLinks';
import { SendAndSetStatus } from './SendAndSetStatus';
import { TicketConversation } from './TicketConversation';
import { showNewestMessage } from './showNewestMessage';
import { Survey } from './Survey';
import { useEarlierDrafts } from '@/records/conversation/useEarlierDrafts';
import { get } from '@/bridge/http';
import { connectionQueries } from '@/bridge/connections';
import { afterPaint } from '@/lib/afterPaint';
import { IconButton } from '@/ui/buttons';
import { MoreActions } from '@/ui/MoreActions';
import { UsesButton } from '@/records/uses/UsesButton';
import { InModule } from '@/records/InModule';

/** The control to activate when a ticket is opened from a list. */
export type TicketFocus = 'title' | 'status' | 'assign' | '';

/**
 * Loads a ticket and shows its page, with the title editor or status menu open if `focus` is 'title' or 'status'. The
 * conflicts of a ticket that was transferred to another site are hidden.
 */
export function TicketScreen({ id, focus }: { id: string; focus: TicketFocus }) {
  const query = useTicketWithSections(id);
  if (query === undefined) return <span aria-busy="true" />;
  return (
    <LoadedRecord query={query}>
      {(ticket) => <TicketPage key={id} ticket={lockIfCopy(hideConflictsIfTransferred(ticket))} focus={focus} />}
    </LoadedRecord>
  );
}

/** Makes the fields of a copy read-only, except its restriction, which the other tool does not know. */
function lockIfCopy(ticket: TicketView): TicketView {
  if (!isCopy(ticket)) return ticket;
  return {
    ...ticket,
    fields: ticket.fields.map((field) => (field.name === 'restricted_to' ? field : { ...field, readOnly: true })),
  };
}

/** Hides the conflicts of a ticket that was transferred to another site. The losing values were sent with it as a note. */
function hideConflictsIfTransferred(ticket: TicketView): TicketView {
  return ticket.status.phase === 'moved'
    ? { ...ticket, fields: ticket.fields.map((field) => ({ ...field, conflicts: [] })) }
    : ticket;
}

/**
 * Lays out a loaded ticket with its conversation, composer and sidebar, and registers its shortcuts. It also sets the window title, adds
 * the ticket to the recent list and marks the user's mention as read.
 */
function TicketPage({ ticket, focus }: { ticket: TicketView; focus: TicketFocus }) {
  const t = useText();
  const client = useQueryClient();
  const edits = useRecordEdits(ticket.id);
  useMarkMentionRead(ticket);
  const isReadOnly = isCopy(ticket);
  const mayEdit = useMay('ticket.edit') && !isReadOnly;
  const [writeSignal, setWriteSignal] = useState(0);
  const [kind, setKind] = useState(() => initialComposer(ticket.id));
  const [isChoosingKind, setChoosingKind] = useState(false);
  const [composerKey, setComposerKey] = useState(0);
  const earlierIds = async (id: string) => {
    const { convertedFrom, movedFrom } = id === ticket.id ? ticket : await get('/tickets/{id}', { path: { id } });
    return [...(convertedFrom ?? []), movedFrom?.ticket].map((earlier) => earlier?.id);
  };
  useEarlierDrafts(ticket.id, earlierIds, () => {
    setKind(initialComposer(ticket.id));
    setComposerKey((n) => n + 1);
  });
  const emailComposer = useEmailComposer(ticket, kind, {
    onRestored: (restoredKind) => {
      setKind(restoredKind);
      setComposerKey((n) => n + 1);
      setWriteSignal((n) => n + 1);
    },
    onSideClosed: () => {
      setChoosingKind(false);
      setWriteSignal(0); // the empty composer that follows does not take the focus
    },
  });
  const [statusOpen, setStatusOpen] = useState(focus === 'status');
  const [titleSignal, setTitleSignal] = useState(focus === 'title' ? 1 : 0);
  const [assignSignal, setAssignSignal] = useState(0);
  const [tab, setTab] = useState<string | null>('conversation');
  const [sentItem, setSentItem] = useState('');
  const number = numberOf(ticket);
  const title = ticket.fields.find((field) => field.name === 'title');
  const isImported = ticket.fields.some((field) => field.name === 'source' && field.value !== null);
  const author = ticket.createdBy?.title ?? (isImported ? '' : t.common.system);
  const isUnsyncedFormRequest =
    ticket.number === null && ticket.fields.some((field) => field.name === 'form' && (field.value ?? '') !== '');
  const mails = useQuery(connectionQueries.traffic(ticket.id)).data?.lines ?? [];
  const hasMail = mails.length > 0;
  const sideCount = ticket.correspondence?.sideConversations?.length ?? 0;
  const conflicts = ticket.fields.filter((field) => field.conflicts.length > 0).length;

  useEffect(() => {
    setWindowTitle(`${number} ${ticket.title} · Holdfast`);
    let isShown = true;
    void afterPaint().then(() => {
      if (isShown) rememberOpened({ id: ticket.id, kind: ticket.kind, title: ticket.title, number });
    });
    return () => {
      isShown = false;
    };
  }, [ticket.id, ticket.kind, ticket.title, number]);

  const focusComposer = (next: ComposerKind) => {
    setKind(next);
    setWriteSignal((n) => n + 1);
  };
  const openSide = (draftName: string) => {
    emailComposer.selectSide(draftName);
    focusComposer('side');
  };
  const shortcut = (keys: string, label: string, run: () => void): Shortcut => ({ keys, label, group: 'ticket', run });
  const composerShortcuts = [
    shortcut('r', t.shortcuts.reply, () => {
      focusComposer('reply');
    }),
    shortcut('n', t.shortcuts.note, () => {
      focusComposer('note');
    }),
  ];
  useShortcuts([
    ...(mayEdit ? composerShortcuts : []),
    shortcut('e', t.shortcuts.editRow, () => {
      setTitleSignal((n) => n + 1);
    }),
    shortcut('a', t.shortcuts.assign, () => {
      setAssignSignal((n) => n + 1);
    }),
    shortcut('s', t.shortcuts.status, () => {
      setStatusOpen(true);
    }),
  ]);
  const prefillComposer = (entryKind: 'reply' | 'note') => (text: string) => {
    appendToDraft(ticket.id, entryKind, text);
    setComposerKey((n) => n + 1);
    focusComposer(entryKind);
  };
  const prefillNote = prefillComposer('note');
  const prefillReply = prefillComposer('reply');

  const makeStartUndoable = (saved: RecordView, along: readonly MutationRequest[]) => {
    const start = startsWork(kind, along) ? withStartOfWork([], ticket.fields, saved) : [];
    if (start.length === 0) return;
    const assigns = along.some((change) => 'field' in change && change.field === 'assignee');
    const changes = assigns ? start : withClaim(client, start, ticket.fields, saved);
    pushFollowUp('start_work', describeEdit(saved, changes, ticket.fields));
  };
  const sendEntry = (
    entryKind: ComposerKind,
    entry: NewEntry,
    extraMutations: readonly MutationRequest[],
    draft: Draft,
    setsStatus: boolean,
  ) => {
    if (entryKind !== 'side' || tab !== 'side') setTab('conversation');
    setSentItem(entry.item);
    const start = startsWork(entryKind, extraMutations) ? { startWork: true, assignOnStart: true } : {};
    const claim = setsStatus ? { assignOnStart: true } : start;
    const addressed = emailComposer.send({ ...entry, ...claim }, extraMutations, draft);
    if (addressed !== undefined) return addressed;
    if (extraMutations.length === 0)
      return entryKind === 'reply' ? api.reply(ticket.id, { ...entry, ...claim }) : api.note(ticket.id, entry);
    const { item, ...value } = entry;
    const appended: Mutation = { op: 'append', field: entryKind === 'reply' ? 'replies' : 'notes', item, value };
    return api.edit(ticket.id, { action: entryKind, changes: [appended, ...extraMutations], ...claim });
  };

  return (
    <div className={layout.page}>
      <ReadMarker id={ticket.id} entries={ticket.conversation} />
      <TicketToolbar ticket={ticket} number={number} conflicts={conflicts} />
      <div className={layout.columns}>
        <div className={classes.work}>
          <div className={classes.header}>
            <div>
              {title !== undefined && (
                <TitleField recordId={ticket.id} field={title} edits={edits} openSignal={titleSignal} />
              )}
              <div className={classes.meta}>
                <span>{author === '' ? t.ticket.createdElsewhere : t.ticket.createdBy({ person: author })}</span>
                <RelativeTime at={ticket.createdAt} timed />
                <SectionLinks ticket={ticket} />
                {(ticket.duplicateOf ?? []).map((ref) => (
                  <span key={ref.id}>
                    {t.ticket.duplicate} <RecordLink record={ref}>{ref.number ?? ref.title}</RecordLink>
                  </span>
                ))}
              </div>
            </div>
            <UpdateRequired record={ticket} />
            <RemovedFields record={ticket} />
            <IncompleteNotice record={ticket}>
              {ticket.openQuestions !== undefined && !isReadOnly && <AnswerQuestions id={ticket.id} />}
            </IncompleteNotice>
            <DoubleWorkNotices id={ticket.id} />
            <TransferNotice ticket={ticket} />
            <MergedTickets ticket={ticket} />
            {isReadOnly ? (
              <CopyNotice ticket={ticket} />
            ) : (
              <div className={classes.nextActions}>
                {isRejected(ticket) && <ResubmitButton ticket={ticket} edits={edits} />}
                <FollowUp ticket={ticket} />
              </div>
            )}
            {ticket.kind === 'incident' && !isReadOnly && (
              <InModule name="continuity">
                <MajorIncidentLink id={ticket.id} />
              </InModule>
            )}
            {isUnsyncedFormRequest && ticket.approval === undefined && (
              <Alert role="note" variant="light">
                {t.requests.notSynced}
              </Alert>
            )}
            {(ticket.parked ?? []).map((parked) => (
              <ParkedCard key={parked.edit} parked={parked} useText={prefillNote} />
            ))}
          </div>
          <div ref={showNewestMessage} className={layout.scroll}>
            <article className={classes.main}>
              {' '}
              <Tabs value={tab} onChange={setTab}>
                <Tabs.List mb="sm">
                  <Tabs.Tab value="conversation">{t.ticket.conversation}</Tabs.Tab>
                  {sideCount > 0 && <Tabs.Tab value="side">{t.correspondence.sideTab({ count: sideCount })}</Tabs.Tab>}
                  <Tabs.Tab value="history">{t.ticket.history}</Tabs.Tab>
                  {hasMail && <Tabs.Tab value="mail">{t.ticket.emails}</Tabs.Tab>}
                </Tabs.List>
                <Tabs.Panel value="conversation">
                  <TicketConversation ticket={ticket} edits={edits} revealedItem={sentItem} openSide={openSide} />
                </Tabs.Panel>
                {sideCount > 0 && (
                  <Tabs.Panel value="side">
                    {tab === 'side' && <SideConversations ticket={ticket} openSide={openSide} />}
                  </Tabs.Panel>
                )}
                {hasMail && (
                  <Tabs.Panel value="mail">
                    <MessageLog record={ticket} />
                  </Tabs.Panel>
                )}
                <Tabs.Panel value="history">
                  <History id={ticket.id} />
                </Tabs.Panel>
              </Tabs>
              {ticket.approval !== undefined && (
                <ApprovalCard
                  id={ticket.id}
                  approval={ticket.approval}
                  isOutcomeShown={isRejected(ticket) || ticket.status.key === 'approved'}
                />
              )}
              <FulfilmentGuide ticket={ticket} />
              <Tasks
                record={ticket}
                merged={(ticket.merged ?? []).map((source) => source.id)}
                mayEdit={mayEdit && !isWorkedOnElsewhere(ticket)}
              />
              <EditsSinceDecision changed={ticket.sinceDecided ?? []} />
              {ticket.kind === 'incident' && <Alerts id={ticket.id} />}
              {ticket.kind === 'request' && <LeaverCredentials about={ticket.id} />}
              <AlertLog id={ticket.id} mayBePaged={ticket.kind === 'incident' && ticket.status.phase === 'open'} />
              {['resolved', 'closed'].includes(ticket.status.phase) && <Survey id={ticket.id} mayRecord={mayEdit} />}
              {mails.map((line) => (
                <Invitation key={line.record.id} line={line} />
              ))}
              <ChildTickets ticket={ticket} />
              {!isReadOnly && <OnSite record={ticket} />}
              <InModule name="problems">
                <RelatedProblem ticket={ticket} insertReply={prefillReply} />
              </InModule>
              {mayEdit && (
                <InModule name="knowledge">
                  <SuggestedArticles ticket={ticket} searchText={ticket.title} insertReply={prefillReply} />
                </InModule>
              )}
              <InModule name="changes">
                <RecentChanges id={ticket.id} />
              </InModule>
            </article>
          </div>
          {mayEdit && (
            <div className={classes.dock}>
              <Composer
                key={`${emailComposer.key}-${String(composerKey)}`}
                id={ticket.id}
                kind={kind}
                fields={ticket.fields}
                restrictedTo={ticket.restrictedTo}
                onKind={(next, byArrowKey) => {
                  if (next === 'side') emailComposer.selectSide(defaultSideDraft(ticket.id));
                  setKind(next);
                  setChoosingKind(byArrowKey);
                  setWriteSignal((n) => (byArrowKey ? 0 : n + 1));
                }}
                focusesKind={isChoosingKind && writeSignal === 0}
                saveEntry={sendEntry}
                email={emailComposer.email}
                allowsFiles
                focusSignal={writeSignal}
                onSent={makeStartUndoable}
                renderSuggestions={(text, add) =>
                  kind !== 'side' && <ReplySuggestions ticket={ticket} text={text} add={add} />
                }
                renderSendOptions={(send, disabled, text) => (
                  <SendAndSetStatus
                    ticket={ticket}
                    label={kind === 'note' ? t.ticket.noteAndSetStatus : t.ticket.sendAndSetStatus}
                    send={send}
                    reply={kind === 'reply' ? text : ''}
                    disabled={disabled}
                  />
                )}
              />
            </div>
          )}
        </div>
        <Properties
          ticket={ticket}
          edits={edits}
          statusOpen={statusOpen}
          setStatusOpen={setStatusOpen}
          assignSignal={assignSignal}
        />
      </div>
    </div>
  );
}

/**
 * The bar above a ticket: back (Escape), its number, restriction and conflict count, macros, the menu of further actions,
 * and buttons for the previous and next ticket in the list.
 */
function TicketToolbar({ ticket, number, conflicts }: { ticket: TicketView; number: string; conflicts: number }) {
  const t = useText();
  const navigate = useNavigate();
  const mayEdit = useMay('ticket.edit');
  const open = ticket.status.phase === 'open' || ticket.status.phase === 'paused';
  const back = () => void navigate({ href: ticketReturnAddress() });
  useShortcuts([{ keys: 'Escape', label: t.shortcuts.back, group: 'ticket', run: back }]);
  return (
    <div className={classes.top}>
      <IconButton aria-label={t.common.back} onClick={back}>
        <IconArrowLeft size={18} stroke={1.5} />
      </IconButton>
      {ticket.number === null ? (
        <Tooltip label={t.ticket.provisionalHint}>
          <span className={`${classes.number ?? ''} muted`}>{number}</span>
        </Tooltip>
      ) : (
        <span className={classes.number}>{number}</span>
      )}
      {ticket.pending > 0 && <PendingDot />}
      <CopyButton value={number}>
        {({ copied, copy }) => (
          <ButtonTooltip label={copied ? t.common.copied : t.ticket.copyLink}>
            <IconButton aria-label={t.ticket.copyLink} onClick={copy} size={24}>
              <IconCopy size={15} stroke={1.5} />
            </IconButton>
          </ButtonTooltip>
        )}
      </CopyButton>
      {ticket.archived && <span className="muted">{t.common.archived}</span>}
      <RestrictionBadge team={ticket.restrictedTo} />
      {conflicts > 0 && (
        <span className={classes.warn}>
          <IconGitMerge size={16} stroke={1.5} aria-hidden />
          {t.ticket.conflictCount({ count: conflicts })}
        </span>
      )}
      <span className={classes.topActions}>
        {mayEdit && !isWorkedOnElsewhere(ticket) && <MacroButton record={ticket} />}
        <MoreActions>
          <MarkUnreadButton id={ticket.id} />
          <MergeButton ticket={ticket} />
          <ConvertButton ticket={ticket} />
          <BlockSenderButton ticket={ticket} />
          {!isCopy(ticket) && <TransferButton ticket={ticket} />}
          {mayEdit && <RestrictButton record={ticket} />}
          {mayEdit && <DueTime ticket={ticket} />}
          <InModule name="problems">
            <CreateProblemAction ticket={ticket} />
          </InModule>
          <UsesButton id={ticket.id} />
          <PdfActions record={ticket} />
        </MoreActions>
        <RecordPager
          record={ticket}
          labels={t.ticket}
          defaultList={{ request: { view: open ? 'open' : 'all', sort: '-changedAt' } }}
        />
      </span>
    </div>
  );
}

/** A reply moves a new ticket out of its initial status, unless a status is chosen with it. */
function startsWork(kind: ComposerKind, along: readonly MutationRequest[]): boolean {
  return kind === 'reply' && !along.some(({ op }) => op === 'transition');
}

import { Tabs } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { api } from '@/bridge/api';
import type { MutationRequest, KindDetail, RecordDetail } from '@/bridge/api.gen';
import { get } from '@/bridge/http';
import { queries } from '@/bridge/queries';
import { appendToDraft } from '@/records/conversation/composerDraft';
import { useRecordEdits } from '@/state/edits';
import { useText } from '@/state/language';
import { useShortcuts } from '@/state/shortcuts';
import { RelativeTime } from '@/ui/RelativeTime';
import { ApprovalCard } from '../approval/ApprovalCard';
import { UnaskedApproval } from '../approval/UnaskedApproval';
import { EditsSinceDecision } from '../approval/EditsSinceDecision';
import { Attachments } from '../attachments/Attachments';
import { Composer, type NewEntry } from '../conversation/Composer';
import type { ComposerKind } from '../conversation/composerDraft';
import { Conversation } from '../conversation/Conversation';
import { useMarkMentionRead } from '../conversation/mentions';
import { useEarlierDrafts } from '../conversation/useEarlierDrafts';
import { ReadMarker } from '../unread/ReadMarker';
import { ParkedCard } from '../fields/ParkedCard';
import { History } from './History';
import { DependencySummary } from '../dependencies/DependencySummary';
import { type ResolvedKind, useKind, useHiddenFields } from '../kinds';
import { RecordLink } from '../links';
import { hasMoved, RecordPage } from './RecordPage';
import { Loaded } from '@/ui/states';
import { useHiddenModules } from '@/state/modules';
import { LoadedRecord } from '../LoadedRecord';
import { LongTexts } from './LongTexts';
import { groupFields, isEmpty } from './groupFields';
import layout from './RecordPage.module.css';
import classes from './record.module.css';
import { OnSite } from '../visits/OnSite';
import { TimeSpent } from '../visits/TimeSpent';
import { RecordSidebar } from './RecordSidebar';
import { Tasks } from './Tasks';

/** The generic record page, built from the kind's definition. */
export function RecordScreen({ kind: name, id }: { kind: string; id: string }) {
  const query = useQuery(queries.detail(id));
  const kinds = useQuery(queries.kinds());
  const kind = useKind(name);
  return (
    <Loaded query={kinds} screen>
      {() => (
        <LoadedRecord query={query}>
          {(record) =>
            kind.detail === undefined ? null : (
              <LoadedRecordScreen key={id} record={record} kind={kind} detail={kind.detail} />
            )
          }
        </LoadedRecord>
      )}
    </Loaded>
  );
}

/** Marks all fields as read-only unless the user may edit the record. */
function applyEditPermission(record: RecordDetail, mayEdit: boolean): RecordDetail {
  return mayEdit ? record : { ...record, fields: record.fields.map((field) => ({ ...field, readOnly: true })) };
}

/**
 * Lays out a loaded record from its kind's definition: parked edits, approval, texts, feature sections, tasks, attachments and
 * conversation. It registers the reply, note and status shortcuts and marks the user's mention as read.
 */
function LoadedRecordScreen({
  record: loaded,
  kind,
  detail,
}: {
  record: RecordDetail;
  kind: ResolvedKind;
  detail: KindDetail;
}) {
  const t = useText();
  const mayEdit = detail.may.edit;
  const Body = kind.body?.show;
  const apart = [...(kind.sectionFields ?? []), ...(kind.body?.fields ?? [])];
  const record = applyEditPermission(loaded, mayEdit && !hasMoved(loaded));
  const edits = useRecordEdits(record.id);
  const hiddenModules = useHiddenModules();
  const hiddenFields = useHiddenFields(record.kind);
  const [writing, setWriting] = useState({ kind: 'note' as ComposerKind, round: 0, signal: 0 });
  const [statusOpen, setStatusOpen] = useState(false);
  const { texts, emptyTexts, people, details, more } = groupFields(
    record.fields.filter(
      (field) => !apart.includes(field.name) && !(isEmpty(field) && hiddenFields.includes(field.name)),
    ),
    detail,
    kind.alwaysShownFields,
    Body !== undefined,
  );
  const has = (name: string) => detail.fields.some((field) => field.name === name);
  const hasNotes = has('notes');
  // Replies need a requester to receive them.
  const canReply = has('replies') && has('caller');
  const write = (next: ComposerKind) => {
    setWriting((previous) => ({ ...previous, kind: next, signal: previous.signal + 1 }));
  };
  const prefillNote = (text: string) => {
    appendToDraft(record.id, 'note', text);
    setWriting((previous) => ({ kind: 'note', round: previous.round + 1, signal: previous.signal + 1 }));
  };
  const earlierIds = async (id: string) => {
    const hasArrived = record.fields.some(({ name, value }) => name === 'moved_from' && value !== null);
    return hasArrived ? [(await get('/records/{id}/moves', { path: { id } })).movedFrom?.ticket?.id] : [];
  };
  useEarlierDrafts(record.id, earlierIds, () => {
    setWriting((previous) => ({ ...previous, round: previous.round + 1 }));
  });
  useMarkMentionRead(record);
  const saveEntry = (
    entryKind: ComposerKind,
    { item, ...value }: NewEntry,
    extraMutations: readonly MutationRequest[],
  ) =>
    api.edit(record.id, {
      action: entryKind,
      changes: [{ op: 'append', field: entryKind === 'reply' ? 'replies' : 'notes', item, value }, ...extraMutations],
    });
  const shortcut = (keys: string, label: string, run: () => void) => ({ keys, label, group: 'ticket' as const, run });
  useShortcuts([
    ...(canReply && mayEdit
      ? [
          shortcut('r', t.shortcuts.reply, () => {
            write('reply');
          }),
        ]
      : []),
    ...(hasNotes && mayEdit
      ? [
          shortcut('n', t.shortcuts.note, () => {
            write('note');
          }),
        ]
      : []),
    ...(record.next.length > 0
      ? [
          shortcut('s', t.shortcuts.status, () => {
            setStatusOpen(true);
          }),
        ]
      : []),
  ]);
  const checklist = record.fields.some(({ name, value }) => name === 'status' && value === kind.checklistIn);
  const sections = kind.sections ?? [];
  const tabs = (kind.tabs ?? []).filter(({ module = '' }) => !hiddenModules.keys.includes(module));
  const tasks = detail.traits.includes('discussed') && record.kind !== 'task' && !checklist && (
    <Tasks record={record} mayEdit={mayEdit} />
  );
  const files = has('attachments') && <Attachments id={record.id} />;
  return (
    <RecordPage
      record={record}
      back={kind.list}
      sideTitle={t.record.properties}
      history={!hasNotes}
      lead={<CreationInfo record={record} />}
      side={
        <RecordSidebar
          record={record}
          kind={detail}
          edits={edits}
          people={people}
          details={details}
          more={more}
          statusOpen={statusOpen}
          setStatusOpen={setStatusOpen}
        />
      }
      related={
        <>
          {Body !== undefined && (
            <>
              {tasks}
              {files}
            </>
          )}
          {kind.tracksTime === true && <TimeSpent record={record} mayEdit={mayEdit} />}
        </>
      }
    >
      {() => (
        <>
          {record.parked.map((parked) => (
            <ParkedCard key={parked.edit} parked={parked} useText={prefillNote} />
          ))}
          <EditsSinceDecision changed={record.sinceDecided ?? []} />
          {(kind.topSections ?? []).map((Section, i) => (
            <Section key={i} record={record} edits={edits} />
          ))}
          {checklist && <Tasks record={record} mayEdit={mayEdit} checklist />}
          {Body === undefined && record.approval !== undefined && (
            <ApprovalCard id={record.id} approval={record.approval} />
          )}
          {record.approvalUnasked === true && <UnaskedApproval />}
          {Body !== undefined && <Body record={record} edits={edits} />}
          <LongTexts record={record} edits={edits} texts={texts} emptyTexts={emptyTexts} />
          {detail.traits.includes('related') && <DependencySummary id={record.id} kind={record.kind} />}
          {sections.map((Section, i) => (
            <Section key={i} record={record} edits={edits} />
          ))}
          {record.kind === 'task' && <OnSite record={record} />}
          {Body === undefined && (
            <div className={layout.related}>
              {tasks}
              {files}
            </div>
          )}
          {hasNotes && (
            <>
              <Tabs defaultValue="conversation">
                <Tabs.List mb="sm">
                  <Tabs.Tab value="conversation">{canReply ? t.ticket.conversation : t.record.notes}</Tabs.Tab>
                  <Tabs.Tab value="history">{t.ticket.history}</Tabs.Tab>
                  {tabs.map(({ name, label }) => (
                    <Tabs.Tab key={name} value={name}>
                      {label(t)}
                    </Tabs.Tab>
                  ))}
                </Tabs.List>
                <Tabs.Panel value="conversation">
                  <ReadMarker id={record.id} entries={record.conversation} />
                  <Conversation id={record.id} entries={record.conversation} />
                </Tabs.Panel>
                <Tabs.Panel value="history">
                  <History id={record.id} />
                </Tabs.Panel>
                {tabs.map(({ name, show: Panel }) => (
                  <Tabs.Panel key={name} value={name}>
                    <Panel record={record} edits={edits} />
                  </Tabs.Panel>
                ))}
              </Tabs>
              {mayEdit && (
                <Composer
                  key={`${writing.kind}-${String(writing.round)}`}
                  id={record.id}
                  kind={writing.kind}
                  fields={record.fields}
                  restrictedTo={record.restrictedTo}
                  {...(canReply ? { onKind: write } : {})}
                  saveEntry={saveEntry}
                  allowsFiles={has('attachments')}
                  focusSignal={writing.signal}
                />
              )}
            </>
          )}
        </>
      )}
    </RecordPage>
  );
}

/** Shows who created the record and when, and its possible duplicates. */
function CreationInfo({ record }: { record: RecordDetail }) {
  const t = useText();
  const isImported = record.fields.some((field) => field.name === 'source' && field.value !== null);
  const author = record.createdBy?.title ?? (isImported ? '' : t.common.system);
  return (
    <div className={classes.opened}>
      <span>{author === '' ? t.record.createdElsewhere : t.record.createdBy({ person: author })}</span>
      <RelativeTime at={record.createdAt} />
      {record.duplicateOf.map((original) => (
        <span key={original.id}>
          {t.ticket.duplicate} <RecordLink record={original}>{original.number ?? original.title}</RecordLink>
        </span>
      ))}
    </div>
  );
}

import { IconArchive, IconArchiveOff, IconArrowLeft } from '@tabler/icons-react';
import { useNavigate } from '@tanstack/react-router';
import { type ReactNode, useEffect } from 'react';
import type { FieldView, RecordView } from '@/bridge/api.gen';
import { setWindowTitle } from '@/bridge/window';
import { defaultSort } from '@/lib/recordQuery';
import type { RecordEdits } from '@/state/edits';
import { useText } from '@/state/language';
import { lastAddressOf } from '@/state/listMemory';
import { rememberOpened } from '@/state/recent';
import { useShortcuts } from '@/state/shortcuts';
import { RelativeTime } from '@/ui/RelativeTime';
import { RecordPager } from './RecordPager';
import { Property } from '../fields/Property';
import { TitleField } from '../fields/TitleField';
import { History } from './History';
import type { RouteTarget } from '../feature';
import { useKind, useKindConfig } from '../kinds';
import { numberOf } from '../links';
import { FinishedNotice } from '../FinishedNotice';
import { ImpossibleValuesNotice } from '../ImpossibleValuesNotice';
import { IncompleteNotice } from '../IncompleteNotice';
import { RemovedFields } from '../RemovedFields';
import { DoubleWorkNotices } from './DoubleWorkCard';
import { UpdateRequired } from '../UpdateRequired';
import { MacroButton } from '../macros/MacroButton';
import { MergedRecords } from '../merge/MergedRecords';
import { MergeRecordButton } from '../merge/MergeRecordButton';
import { PdfActions } from '../pdf/PdfActions';
import { RestrictButton } from '../restriction/RestrictButton';
import { RestrictionBadge } from '../restriction/RestrictionBadge';
import { SuccessorNotice } from '../uses/SuccessorNotice';
import { useRetirement } from '../uses/useRetirement';
import { UsesButton } from '../uses/UsesButton';
import { PendingDot } from '@/ui/PendingDot';
import { IconButton } from '@/ui/buttons';
import { Action, MoreActions } from '@/ui/MoreActions';
import { Links } from './Links';
import classes from './RecordPage.module.css';

interface RecordPageProps {
  record: RecordView;
  /** the destination of Escape and the back button */
  back: RouteTarget;
  /** the field that the heading shows and edits, if it is not the title */
  titleField?: FieldView | undefined;
  /** under the title */
  lead?: ReactNode;
  /** on the right, above the properties */
  side?: ReactNode;
  /** on the right, next to the links */
  related?: ReactNode;
  sideTitle: string;
  /** fields listed on the right, in this order */
  properties?: readonly string[];
  /** by field name; incremented to open that property's editor */
  openSignals?: Readonly<Record<string, number>>;
  /** shows the history at the bottom; false if the children render it */
  history?: boolean;
  children: (edits: RecordEdits) => ReactNode;
}

export function fieldNamed(record: RecordView, name: string): FieldView | undefined {
  return record.fields.find((field) => field.name === name);
}

/** Reports whether a record was moved to another site, so that this copy can no longer be edited. */
export function hasMoved(record: RecordView): boolean {
  return (fieldNamed(record, 'moved_to')?.value ?? null) !== null;
}

/**
 * The layout of a record page: the title, `lead` and children on the left; `side`, the fields named in `properties`
 * and links on the right; history below. Its toolbar goes back, archives or restores the record, restricts it, runs macros,
 * saves a PDF and pages through the list. It also sets the window title and adds the record to the recent list.
 */
export function RecordPage({
  record,
  back,
  titleField,
  lead,
  side,
  related,
  sideTitle,
  properties = [],
  openSignals = {},
  history = true,
  children,
}: RecordPageProps) {
  const t = useText();
  const isFinished = record.finished !== undefined;
  const isArchivable = useKindConfig(record.kind)?.permanent !== true && (!isFinished || record.archived);
  const navigate = useNavigate();
  const { edits, ask, dialog } = useRetirement(record);
  const number = numberOf(record);
  const { detail, texts, pageActions: PageActions } = useKind(record.kind);
  const title = titleField ?? fieldNamed(record, detail?.title ?? 'title');
  const mayEdit = detail?.may.edit !== false && !hasMoved(record);
  const isMergeable = detail?.traits.includes('mergeable') === true;
  const status = record.fields.find(({ rule }) => rule === 'state')?.value;
  const isOutOfUse =
    detail?.traits.includes('related') === true &&
    detail.states.some(({ key, phase }) => key === status && phase === 'closed');
  const isRetired =
    record.archived || isOutOfUse || (record.kind === 'person' && fieldNamed(record, 'active')?.value === false);
  const lastListUrl = lastAddressOf(back.to);
  const goBack = () =>
    void navigate(lastListUrl === undefined ? { to: back.to, search: back.search ?? {} } : { href: lastListUrl });
  useShortcuts([{ keys: 'Escape', label: t.shortcuts.back, group: 'everywhere', run: goBack }]);
  useEffect(() => {
    setWindowTitle(`${record.title} · Holdfast`);
    rememberOpened({ id: record.id, kind: record.kind, title: record.title, number });
  }, [record.id, record.kind, record.title, number]);
  return (
    <div className={classes.page}>
      <div className={classes.top}>
        <IconButton aria-label={t.common.back} onClick={goBack}>
          <IconArrowLeft size={18} stroke={1.5} />
        </IconButton>
        {number === '' ? (
          <span className="muted">{texts(t).singular}</span>
        ) : (
          <span className="num muted">{number}</span>
        )}
        {record.pending > 0 && <PendingDot />}
        {record.archived && <span className="muted">{t.common.archived}</span>}
        <RestrictionBadge team={record.restrictedTo} />
        <span className={classes.topRight}>
          <span className="faint">
            {t.tickets.changed} <RelativeTime at={record.changedAt} />
          </span>
          {mayEdit && !isFinished && <MacroButton record={record} />}
          <MoreActions>
            {mayEdit && <RestrictButton record={record} />}
            {mayEdit && PageActions !== undefined && <PageActions record={record} />}
            {mayEdit && isMergeable && !record.archived && <MergeRecordButton kind={record.kind} id={record.id} />}
            <UsesButton id={record.id} />
            <PdfActions record={record} />
            {mayEdit && isArchivable && (
              <Action
                label={record.archived ? t.common.restore : t.common.archive}
                icon={record.archived ? IconArchiveOff : IconArchive}
                onClick={() => {
                  if (record.archived) void edits.save('restore', [{ op: 'restore' }], { final: true });
                  else ask('archive');
                }}
              />
            )}
          </MoreActions>
          <RecordPager
            record={record}
            labels={t.record}
            defaultList={{ kinds: [record.kind], request: { sort: defaultSort } }}
          />
        </span>
      </div>
      <div className={classes.columns}>
        <div className={classes.scroll}>
          <article className={classes.main}>
            {title !== undefined && (
              <div>
                <TitleField recordId={record.id} field={title} edits={edits} />
              </div>
            )}
            <UpdateRequired record={record} />
            <RemovedFields record={record} />
            <FinishedNotice finished={record.finished} />
            <IncompleteNotice record={record} />
            <ImpossibleValuesNotice record={record} />
            <DoubleWorkNotices id={record.id} />
            {isMergeable && <MergedRecords id={record.id} mayEdit={mayEdit} />}
            {isRetired && (
              <SuccessorNotice
                id={record.id}
                mayEdit={mayEdit}
                choose={() => {
                  ask('reassign');
                }}
              />
            )}
            {lead}
            {children(edits)}
            {history && (
              <section aria-label={t.ticket.history} className={classes.history}>
                <h2>{t.ticket.history}</h2>
                <History id={record.id} />
              </section>
            )}
          </article>
        </div>
        <aside className={classes.side} aria-label={sideTitle}>
          {side}
          {properties.length > 0 && (
            <div>
              <h2 className={classes.sideTitle}>{sideTitle}</h2>
              {properties.flatMap((name) => {
                const field = fieldNamed(record, name);
                return field === undefined
                  ? []
                  : [
                      <Property
                        key={name}
                        recordId={record.id}
                        kind={record.kind}
                        field={field}
                        siblings={record.fields}
                        openSignal={openSignals[name] ?? 0}
                        edits={edits}
                      />,
                    ];
              })}
            </div>
          )}
          <div className={classes.related}>
            {related}
            <Links record={record} mayEdit={mayEdit} />
          </div>
        </aside>
      </div>
      {dialog}
    </div>
  );
}

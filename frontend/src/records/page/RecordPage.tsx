import { Button } from '@mantine/core';
import { IconArrowLeft } from '@tabler/icons-react';
import { useNavigate } from '@tanstack/react-router';
import { type ReactNode, useEffect } from 'react';
import type { FieldView, RecordView } from '@/bridge/api.gen';
import { setWindowTitle } from '@/bridge/window';
import { defaultSort } from '@/lib/recordQuery';
import { type RecordEdits, useRecordEdits } from '@/state/edits';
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
import { IncompleteNotice } from '../IncompleteNotice';
import { DoubleWorkNotices } from './DoubleWorkCard';
import { UpdateRequired } from '../UpdateRequired';
import { MacroButton } from '../macros/MacroButton';
import { PdfMenu } from '../pdf/PdfMenu';
import { RestrictButton } from '../restriction/RestrictButton';
import { RestrictionBadge } from '../restriction/RestrictionBadge';
import { PendingDot } from '@/ui/PendingDot';
import { IconButton } from '@/ui/buttons';
import { Links } from './Links';
import classes from './RecordPage.module.css';

interface RecordPageProps {
  record: RecordView;
  /** the destination of Escape and the back button */
  back: RouteTarget;
  /** under the title */
  lead?: ReactNode;
  /** on the right, above the properties */
  side?: ReactNode;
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

/**
 * The layout of a record page: the title, `lead` and children on the left; `side`, the fields named in `properties`
 * and links on the right; history below. Its toolbar goes back, archives or restores the record, restricts it, runs macros,
 * saves a PDF and pages through the list. It also sets the window title and adds the record to the recent list.
 */
export function RecordPage({
  record,
  back,
  lead,
  side,
  sideTitle,
  properties = [],
  openSignals = {},
  history = true,
  children,
}: RecordPageProps) {
  const t = useText();
  const isArchivable = useKindConfig(record.kind)?.permanent !== true;
  const navigate = useNavigate();
  const edits = useRecordEdits(record.id);
  const number = numberOf(record);
  const { detail, texts } = useKind(record.kind);
  const title = fieldNamed(record, detail?.title ?? 'title');
  const mayEdit = detail?.may.edit !== false;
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
          {mayEdit && isArchivable && (
            <Button
              variant="subtle"
              color="gray"
              size="compact-sm"
              onClick={() =>
                void edits.save(
                  record.archived ? 'restore' : 'archive',
                  [{ op: record.archived ? 'restore' : 'archive' }],
                  { final: true },
                )
              }
            >
              {record.archived ? t.common.restore : t.common.archive}
            </Button>
          )}
          {mayEdit && <MacroButton record={record} />}
          {mayEdit && <RestrictButton record={record} />}
          <PdfMenu record={record} />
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
            <IncompleteNotice record={record} />
            <DoubleWorkNotices id={record.id} />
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
          <Links record={record} mayEdit={mayEdit} />
        </aside>
      </div>
    </div>
  );
}

import { useQuery } from '@tanstack/react-query';
import type { HistoryEntry, ActivityEntry, Meta, Ref } from '@/bridge/api.gen';
import { queries } from '@/bridge/queries';
import { groupRuns } from '@/lib/groups';
import { type Catalogue, fieldLabel, labelFromKey, pastActionLabel } from '@/lib/i18n';
import { isErased } from '@/lib/erased';
import { formatDateOrTime, formatDate, parseInstant } from '@/lib/time';
import { trimToFirstDifference, truncate } from '@/lib/truncate';
import { formatAmount } from '@/lib/money';
import { decimalFields, formatTypedDecimal } from '@/lib/numbers';
import { markdownToPlainText } from '@/lib/plainText';
import { storedDateToInstant } from '@/lib/dateOnly';
import { useLanguage, useText } from '@/state/language';
import { useMeta } from '@/state/metadata';
import { RelativeTime } from '@/ui/RelativeTime';
import { authorOf } from '../authorOf';
import { describeSampleSource, sampleSourcesField } from '../fields/sampleSources';
import { currenciesAt } from './historyCurrency';
import classes from './History.module.css';
import { RecordLink } from '../links';
import { PendingDot } from '@/ui/PendingDot';
import { Empty, Loaded } from '@/ui/states';

const shownMax = 120;
const partsMax = 4;
const recordsMax = 3;
/** An edit with more fields than this is collapsed. */
const openMax = 6;

/** Says what the author of an edit to a single field did. */
function describeFieldEdit(t: Catalogue, row: HistoryEntry): string {
  if (row.field === 'replies') return t.pastActions.reply;
  if (row.field === 'notes') return t.pastActions.note;
  const field = fieldLabel(t, row.label ?? '');
  return row.field === 'work' ? t.ticket.addedTo({ field }) : t.ticket.changedField({ field });
}

/** Returns the server's display text for a value, or else converts the raw value to text. */
function displayText(display: string | undefined, value: unknown): string {
  if (display !== undefined && display !== '') return display;
  if (typeof value === 'string') return value;
  if (typeof value === 'number' || typeof value === 'boolean') return String(value);
  if (typeof value === 'object' && value !== null && 'text' in value && typeof value.text === 'string')
    return value.text;
  return Array.isArray(value) ? value.join(', ') : '';
}

const instant = /^\d{4}-\d\d-\d\dT[\d:.]+(Z|[+-]\d\d:\d\d)$/;

/** Shortens a value to fit on one line and formats timestamps. */
function formatShort(text: string, language: string): string {
  const at = instant.test(text) ? parseInstant(text) : null;
  if (at !== null) return formatDateOrTime(at, language);
  return truncate(text, shownMax);
}

/** Reports whether a row is worth showing. Internal data, such as log positions or data encrypted for the recovery key, is not. */
function isDisplayable(row: HistoryEntry): boolean {
  return (
    row.action !== 'keep_authority' &&
    row.action !== 'back_up' &&
    row.action !== 'inherit' &&
    row.field !== undefined &&
    row.field !== '' &&
    row.field !== 'phases' &&
    row.field !== 'billing_history' &&
    row.field !== 'shift_schedule' &&
    displayText(row.fromDisplay, row.from) + displayText(row.toDisplay, row.to) !== ''
  );
}

/** Groups history rows by edit. An import is one edit with many authors and times, so it is split by those as well. */
export function groupByEdit(rows: readonly HistoryEntry[]): HistoryEntry[][] {
  return groupRuns(rows, (row) => [row.edit, row.at, row.by?.id ?? ''].join(' '));
}

/** Groups the history rows of many records by edit, collapsing consecutive imports by one person into a single entry. */
export function groupActivity(rows: readonly HistoryEntry[]): HistoryEntry[][] {
  return groupRuns(rows, (row) =>
    row.action === 'import' ? `import ${row.by?.id ?? ''}` : [row.edit, row.at, row.by?.id ?? ''].join(' '),
  );
}

/** Joins several values of one field, such as tags, into one row. */
function joinFieldValues(rows: readonly HistoryEntry[]): HistoryEntry[] {
  return groupRuns(rows, (row) =>
    row.fromDisplay === undefined && row.from === undefined
      ? (row.field ?? '')
      : `${row.edit} ${row.field ?? ''} ${displayText(row.fromDisplay, row.from)}`,
  ).flatMap((same) => {
    const [first] = same;
    if (first === undefined) return [];
    return same.length === 1
      ? [first]
      : [{ ...first, toDisplay: same.map((row) => displayText(row.toDisplay, row.to)).join(', ') }];
  });
}

interface EditLineProps {
  rows: readonly HistoryEntry[];
  withRecord?: boolean;
  meta?: Meta | undefined;
  /** the record's whole history, without which the currency of an amount is unknown */
  history?: readonly HistoryEntry[] | undefined;
}

/** Shows one edit from the history of a single record, with the currency of its amounts. */
export function RecordEditLine({ rows, history }: Pick<EditLineProps, 'rows' | 'history'>) {
  const meta = useMeta();
  return <EditLine rows={rows} meta={meta} history={history} />;
}

/**
 * Shows one edit: its author, its action, and the old and new value of each field. With `withRecord`, it shortens the list of fields and
 * links to the edited records.
 */
export function EditLine({ rows, withRecord = false, meta, history }: EditLineProps) {
  const t = useText();
  const [first] = rows;
  if (first === undefined) return null;
  const parts = joinFieldValues(rows.filter(isDisplayable));
  const isCreation = first.action === 'create' || first.action === 'starter' || first.action === 'import';
  const listed = withRecord && isCreation ? [] : parts.slice(0, withRecord ? partsMax : parts.length);
  const only = !isCreation && listed.length === 1 && parts.length === 1 ? listed[0] : undefined;
  const isErasure = first.action === 'redact'; // the value of an erasure is its reason
  const nameOf = (row: HistoryEntry) =>
    isErasure
      ? t.erasure.reason
      : only === undefined
        ? fieldLabel(t, row.label ?? labelFromKey(t, row.field ?? ''))
        : '';
  const lines = listed.map((row) => (
    <FieldChange
      key={`${row.field ?? ''}-${displayText(row.toDisplay, row.to)}`}
      row={row}
      name={nameOf(row)}
      meta={meta}
      history={history}
    />
  ));
  const records = withRecord ? recordsOf(rows) : [];
  return (
    <li className={classes.edit}>
      <div className={classes.head}>
        <span className={classes.did}>
          <span className={classes.who}>{authorOf(t, first.by)}</span>{' '}
          <span className={classes.what}>
            {only === undefined
              ? pastActionLabel(t, first.action)
              : isErasure
                ? t.erasure.historyEntry({ name: fieldLabel(t, only.label ?? '') })
                : describeFieldEdit(t, only)}
          </span>
        </span>
        <span className={classes.meta}>
          <ResultNote row={first} />
          <span title={`${t.ticket.device}: ${first.device.name}`}>
            <RelativeTime at={first.at} timed />
          </span>
        </span>
      </div>
      {lines.length > openMax ? (
        <details className={classes.more}>
          <summary>{t.ticket.fieldCount({ count: lines.length })}</summary>
          {lines}
        </details>
      ) : (
        lines
      )}
      {records
        .filter((record) => record.title !== '')
        .slice(0, recordsMax)
        .map((record) => (
          <RecordLink key={record.id} record={record} className={classes.record ?? ''} />
        ))}
      {records.length > recordsMax && <span className="muted">{t.ticket.andMore}</span>}
    </li>
  );
}

/** Returns the distinct records that the history rows belong to. */
function recordsOf(rows: readonly (HistoryEntry & Partial<Pick<ActivityEntry, 'record'>>)[]): Ref[] {
  return [
    ...new Map(
      rows.flatMap((row) => (row.record === undefined ? [] : [[row.record.id, row.record] as const])),
    ).values(),
  ];
}

/** Free-text fields, which are never translated: the title "Monitor" is not the category of that name. */
const freeTextFields = new Set(['title', 'description', 'body', 'location', 'tags']);
/** Markdown fields, which are shown as plain text. */
const markdownFields = new Set(['replies', 'notes', 'description', 'body', 'features']);

interface FieldChangeProps extends Pick<EditLineProps, 'meta' | 'history'> {
  row: HistoryEntry;
  name: string;
}

/** Shows a field's old and new value from one history row, shortened to where they first differ. */
function FieldChange({ row, name, meta, history }: FieldChangeProps) {
  const t = useText();
  const language = useLanguage();
  const translate = (words: string) => (freeTextFields.has(row.field ?? '') ? words : t.term(words));
  const currencies = row.type === 'money' && history !== undefined ? currenciesAt(meta, history, row) : undefined;
  const format = (display: string | undefined, value: unknown, currency: string | undefined) => {
    if (typeof value === 'boolean') return value ? t.common.yes : t.common.no;
    if (row.type === 'money' && typeof value === 'number') return formatAmount(value, language, currency);
    const text = displayText(display, value);
    if (isErased(text)) return t.erasure.erased;
    if (row.field === sampleSourcesField)
      return text
        .split(', ')
        .map((source) => describeSampleSource(t, meta, source))
        .join(', ');
    const stored = row.day === true ? parseInstant(text) : null;
    if (stored !== null) return formatDate(storedDateToInstant(stored), language);
    if (row.type === 'markdown' || markdownFields.has(row.field ?? '')) return markdownToPlainText(text);
    return decimalFields.has(row.field ?? '') ? formatTypedDecimal(text, language) : translate(text);
  };
  const [before, after] = trimToFirstDifference(
    format(row.fromDisplay, row.from, currencies?.before),
    format(row.toDisplay, row.to, currencies?.after),
    shownMax,
  );
  const from = formatShort(before, language);
  const to = formatShort(after, language);
  return (
    <div className={classes.part}>
      {name !== '' && <span className={classes.what}>{name}</span>}
      {from !== '' && <del className={classes.from}>{from}</del>}
      {from !== '' && to !== '' && <span aria-hidden>→</span>}
      {to !== '' && <ins className={classes.to}>{to}</ins>}
    </div>
  );
}

/** Shows a pending dot for a tentative edit, or the result of a committed edit that was not simply applied. */
function ResultNote({ row }: { row: HistoryEntry }) {
  const t = useText();
  if (row.commit === null) return <PendingDot />;
  if (row.result === null || row.result === 'applied') return null;
  return <span className={classes.result}>{t.ticket.resultLabel[row.result]}</span>;
}

/** Everything that happened to a record, newest first. */
export function History({ id }: { id: string }) {
  const t = useText();
  const query = useQuery(queries.history(id));
  return (
    <Loaded query={query} lines={4}>
      {({ changes }) => {
        const edits = groupByEdit([...(changes ?? [])].sort((a, b) => b.at.localeCompare(a.at)));
        if (edits.length === 0) return <Empty compact title={t.ticket.historyEmpty} />;
        return (
          <ul className={classes.list}>
            {edits.map((rows, i) => (
              <RecordEditLine key={`${rows[0]?.edit ?? ''}-${String(i)}`} rows={rows} history={changes ?? []} />
            ))}
          </ul>
        );
      }}
    </Loaded>
  );
}

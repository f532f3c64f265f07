import { useQuery } from '@tanstack/react-query';
import type { HistoryEntry, Meta } from '@/bridge/api.gen';
import { queries } from '@/bridge/queries';
import { formatAbsence } from '@/lib/absences';
import { groupRuns } from '@/lib/groups';
import { type Catalogue, fieldLabel, labelFromKey, lookUp, pastActionLabel } from '@/lib/i18n';
import { isErased } from '@/lib/erased';
import { formatDateOrTime, formatDate, parseInstant } from '@/lib/time';
import { trimToFirstDifference, truncate } from '@/lib/truncate';
import { formatAmount } from '@/lib/money';
import { decimalFields, formatExchangeRate, formatTypedDecimal, rateField } from '@/lib/numbers';
import { markdownToPlainText } from '@/lib/plainText';
import { storedDateToInstant } from '@/lib/dateOnly';
import { hasKeys } from '@/lib/hasKeys';
import { useLanguage, useText } from '@/state/language';
import { useMeta } from '@/state/metadata';
import { RelativeTime } from '@/ui/RelativeTime';
import { authorOf } from '../authorOf';
import { describeEncodedText, isEncodedText } from '../fields/encodedText';
import { describeSampleSource, sampleSourcesField } from '../fields/sampleSources';
import { currenciesAt } from './historyCurrency';
import { describeVote, isVote, withoutRepeatedReasons } from './historyVotes';
import classes from './History.module.css';
import { RejectedEntries } from '../fields/SettledCard';
import { restrictionField } from '../restriction/restriction';
import { PendingDot } from '@/ui/PendingDot';
import { Empty, Loaded } from '@/ui/states';

const shownMax = 120;
/** An edit with more fields than this is collapsed. */
const openMax = 6;
/** Fields whose values mean something only to the program. */
const internalFields = new Set([
  'phases',
  'handling',
  'reminded',
  'billing_history',
  'shift_schedule',
  'alert_series',
  'alert_group',
  'alert_timeout',
  'alert_unlisted',
]);

/** Reports whether an edit raised a counter. */
const isIncrease = (row: HistoryEntry): boolean => Number(row.to) > Number(row.from);

/** Reports whether the leader rejected the edit of a row. Its comments are applied all the same, so their rows are not rejected. */
const isRejected = (row: HistoryEntry): boolean => row.result === 'parked' || row.result === 'poison';

/** Reports whether an edit set a field to the value that it already had, as keeping the current value in a sync conflict does. */
const keepsValue = (row: HistoryEntry): boolean =>
  row.type !== 'entry' &&
  row.from !== null &&
  row.from !== undefined &&
  !isErased(row.from) &&
  row.fromDisplay === row.toDisplay &&
  JSON.stringify(row.from) === JSON.stringify(row.to);

/** Says what the author of a rejected edit attempted, without claiming that it happened. */
function describeRejected(t: Catalogue, row: HistoryEntry): string {
  const action = row.action === 'edit' ? undefined : lookUp(t.actions, row.action);
  return action === undefined ? t.record.submittedEdit : t.record.submittedAction({ action });
}

/** Names the device that an edit enrolled and its person. Returns undefined for any other edit. */
function describeJoin(t: Catalogue, rows: readonly HistoryEntry[]): string | undefined {
  const joined = rows.find((row) => row.joined !== undefined)?.joined;
  if (joined === undefined) return undefined;
  const { device, person } = joined;
  return person === undefined
    ? t.record.deviceJoined({ device })
    : t.record.personJoined({ person: person.title, device });
}

/** Says what the author of an edit did. Without an author, a message is one that Holdfast received, not one that it wrote. */
function describeAction(t: Catalogue, row: HistoryEntry): string {
  if (row.by === null && row.action === 'mail') return t.record.mailReceived;
  if (row.by === null && row.action === 'portal') return t.record.portalReceived;
  return pastActionLabel(t, row.action);
}

/** Says what the author of an edit to a single field did. */
function describeFieldEdit(t: Catalogue, row: HistoryEntry): string {
  if (row.field === 'replies') return t.pastActions.reply;
  if (row.field === 'notes') return t.pastActions.note;
  if (row.field === 'alert_log') return t.pastActions.alert_log;
  if (row.field === 'drill_log') return t.pastActions.drill;
  if (row.field === 'of_incident' && row.to !== null) return t.record.alertLinked;
  if (row.field === 'alert_count') return t.record.alertCounted;
  if (row.field === 'helpful' && isIncrease(row)) return t.record.ratedHelpful;
  if (row.field === 'not_helpful' && isIncrease(row)) return t.record.ratedNotHelpful;
  if (row.action === 'inherit_restriction') return t.pastActions.inherit_restriction;
  if (row.action === 'run_now') return t.pastActions.run_now;
  const field = fieldLabel(t, row.label ?? '');
  if (keepsValue(row))
    return row.action === 'settle' ? t.record.keptInConflict({ field }) : t.record.leftUnchanged({ field });
  if (row.field === restrictionField) return row.to === null ? t.restriction.liftedIt : t.restriction.restrictedIt;
  return row.field === 'work' ? t.ticket.addedTo({ field }) : t.ticket.changedField({ field });
}

/**
 * Returns the name of an edit's author. For an alert log entry that a laptop wrote by itself in its user's name, it returns the laptop's
 * name.
 */
function actorOf(t: Catalogue, row: HistoryEntry): string {
  return row.action === 'alert_log' && row.by !== null && row.device.name !== ''
    ? row.device.name
    : authorOf(t, row.by);
}

/** Returns the server's display text for a value, or else converts the raw value to text. */
function displayText(display: string | undefined, value: unknown): string {
  if (display !== undefined && display !== '') return display;
  if (typeof value === 'string') return value;
  if (typeof value === 'number' || typeof value === 'boolean') return String(value);
  if (hasKeys(value, 'text') && typeof value.text === 'string') return value.text;
  return Array.isArray(value) ? value.join(', ') : '';
}

const instant = /^\d{4}-\d\d-\d\dT[\d:.]+(Z|[+-]\d\d:\d\d)$/;

/** Shortens a value to fit on one line and formats timestamps. */
function formatShort(text: string, language: string): string {
  const at = instant.test(text) ? parseInstant(text) : null;
  if (at !== null) return formatDateOrTime(at, language);
  return truncate(text, shownMax);
}

/**
 * Reports whether a history row is worth showing: it names a field, has an old or a new value, and is not internal
 * data, such as log positions or data encrypted for the recovery key.
 */
function isDisplayable(row: HistoryEntry): boolean {
  return (
    row.action !== 'keep_authority' &&
    row.action !== 'back_up' &&
    row.action !== 'inherit' &&
    row.action !== 'seen' &&
    (row.action !== 'run_now' || row.from === true) &&
    row.field !== undefined &&
    row.field !== '' &&
    !internalFields.has(row.field) &&
    displayText(row.fromDisplay, row.from) + displayText(row.toDisplay, row.to) !== ''
  );
}

/** Groups history rows by edit. An import is one edit with many authors and times, so it is split by those as well. */
export function groupByEdit(rows: readonly HistoryEntry[]): HistoryEntry[][] {
  return groupRuns(rows, (row) => [row.edit, row.at, row.by?.id ?? ''].join(' '));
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
  meta?: Meta | undefined;
  /** the record's whole history, without which the currency of an amount is unknown */
  history?: readonly HistoryEntry[];
}

/** Shows one edit (`rows`) of a single record. `history`, the record's whole history, gives its amounts' currency. */
export function RecordEditLine({ rows, history }: Record<'rows' | 'history', readonly HistoryEntry[]>) {
  const meta = useMeta();
  return <EditLine rows={rows} meta={meta} history={history} />;
}

/** Reports whether a history row comes from creating a record, by hand, from the starter pack, in an import or as a visit. */
const createsRecord = (row: HistoryEntry | undefined): boolean =>
  ['create', 'starter', 'import', 'start_visit'].includes(row?.action ?? '');

/** Returns the field changes of an edit that are worth showing, one for each field. */
const partsOf = (rows: readonly HistoryEntry[]) => joinFieldValues(withoutRepeatedReasons(rows.filter(isDisplayable)));

/** Shows one edit: its author, its action, and the old and new value of each field. */
export function EditLine({ rows, meta, history }: EditLineProps) {
  const t = useText();
  const [first] = rows;
  if (first === undefined) return null;
  const parts = partsOf(rows);
  const namesAction = createsRecord(first) || first.action === 'undo_import';
  const rejected = rows.find(isRejected);
  const summary =
    rejected === undefined ? (describeVote(t, rows) ?? describeJoin(t, rows)) : describeRejected(t, rejected);
  const only = !namesAction && summary === undefined && parts.length === 1 ? parts[0] : undefined;
  const isErasure = first.action === 'redact'; // the value of an erasure is its reason
  const nameOf = (row: HistoryEntry) => {
    if (isErasure) return t.erasure.reason;
    if (isVote(row)) return t.ticket.reason;
    if (rejected !== undefined && row.field === 'notes') return t.record.textSavedAsNote;
    return only === undefined ? fieldLabel(t, row.label ?? labelFromKey(t, row.field ?? '')) : '';
  };
  const lines = parts.map((row) => (
    <FieldChange
      key={`${row.field ?? ''}-${displayText(row.toDisplay, row.to)}`}
      row={row}
      name={nameOf(row)}
      meta={meta}
      history={history}
    />
  ));
  return (
    <li className={classes.edit}>
      <div className={classes.head}>
        <span className={classes.did}>
          <span className={classes.who}>{actorOf(t, first)}</span>{' '}
          <span className="muted">
            {only === undefined
              ? (summary ?? describeAction(t, first))
              : isErasure
                ? t.erasure.historyEntry({ name: fieldLabel(t, only.label ?? '') })
                : describeFieldEdit(t, only)}
          </span>
        </span>
        <span className={classes.meta}>
          <ResultNote row={rejected ?? first} />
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
      {rejected !== undefined && <RejectedEntries edit={rejected.edit} />}
    </li>
  );
}

/** Free-text fields, which are never translated: the title "Monitor" is not the category of that name. */
const freeTextFields = new Set(['title', 'description', 'body', 'location']);
/** Markdown fields, which are shown as plain text. */
const markdownFields = new Set(['replies', 'notes', 'description', 'body', 'features']);

interface FieldChangeProps extends Pick<EditLineProps, 'meta'> {
  history: readonly HistoryEntry[] | undefined;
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
    if (row.field === 'absences')
      return text
        .split(', ')
        .map((absence) => formatAbsence(t, absence, language))
        .join(', ');
    if (row.field === sampleSourcesField)
      return text
        .split(', ')
        .map((source) => describeSampleSource(t, meta, source))
        .join(', ');
    if (isEncodedText(row.field))
      return text
        .split(', ')
        .map((one) => describeEncodedText(t, meta, row.field, one))
        .join(', ');
    if (row.field === 'hook_kinds' || row.field === 'token_kinds')
      return text
        .split(', ')
        .map((kind) => t.term(meta?.kinds.find(({ name }) => name === kind)?.label ?? kind))
        .join(', ');
    const stored = row.day === true ? parseInstant(text) : null;
    if (stored !== null) return formatDate(storedDateToInstant(stored), language);
    if (row.type === 'markdown' || markdownFields.has(row.field ?? '')) return markdownToPlainText(text);
    if (row.field === rateField && text !== '') return formatExchangeRate(text, language);
    return decimalFields.has(row.field ?? '') ? formatTypedDecimal(text, language) : translate(text);
  };
  const oldValue = format(row.fromDisplay, row.from, currencies?.before);
  const newValue = format(row.toDisplay, row.to, currencies?.after);
  if (keepsValue(row) && oldValue === newValue)
    return (
      <div className={classes.part}>
        {name !== '' && <span className="muted">{name}</span>}
        <span className={classes.to}>{formatShort(newValue, language)}</span>
        {name !== '' && <span className="muted">{t.record.valueKept}</span>}
      </div>
    );
  const [before, after] = trimToFirstDifference(oldValue, newValue, shownMax);
  const from = formatShort(before, language);
  const to = row.field === 'automation' ? newValue : formatShort(after, language); // A rule's failure appears only here.
  return (
    <div className={classes.part}>
      {name !== '' && <span className="muted">{name}</span>}
      {from !== '' && <del className="faint">{from}</del>}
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
  return <span className="riskText">{t.ticket.resultLabel[row.result]}</span>;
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

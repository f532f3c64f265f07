import { IconAlertTriangle, IconGitMerge, IconHandStop } from '@tabler/icons-react';
import type { ReactNode } from 'react';
import type { FieldMeta, KindDetail, RecordRow } from '@/bridge/api.gen';
import { type Catalogue, fieldLabel, type Language, tagLabel } from '@/lib/i18n';
import { isMinutesField, withoutMinutesUnit } from '@/lib/minutes';
import { textWidth } from '@/lib/textWidth';
import { dueSoonMs, formatDateTime, formatDeadline, parseInstant, relativeTime } from '@/lib/time';
import { useNow } from '@/state/clock';
import { useLanguage, useText } from '@/state/language';
import { useMeta } from '@/state/metadata';
import { asList } from '@/state/mutations';
import { RelativeTime } from '@/ui/RelativeTime';
import { describeEncodedText, isEncodedText } from '@/records/fields/encodedText';
import { SampleSourceList } from '@/records/fields/SampleSourceList';
import { sampleSourcesField } from '@/records/fields/sampleSources';
import { currencyOf, formatFieldValue } from '@/records/fields/spec';
import { useKindConfig } from '@/records/kinds';
import { numberOf, RecordLink, RowLink } from '@/records/links';
import { RestrictionBadge } from '@/records/restriction/RestrictionBadge';
import { PersonName, PriorityBadge, StatusBadge } from '@/ui/badges';
import { PendingDot } from '@/ui/PendingDot';
import { UnreadDot } from '../unread/UnreadDot';
import { hasAssetIcon, RecordIcon } from '@/records/RecordIcon';
import { daysOverdue } from './daysOverdue';
import classes from './records.module.css';

/** A column of a list of records. */
export interface RecordColumn {
  /** also the sort key in the API */
  id: string;
  label: string;
  /** returns the cell's text, which determines the column's width */
  cellText?: (row: RecordRow) => string;
  /** the width in pixels needed in addition to the text */
  extraWidth?: number;
  cell: (row: RecordRow, index: number) => ReactNode;
  /** the server cannot sort by this column */
  unsorted?: boolean;
  /** visible by default; the number and title columns are always visible */
  shown?: boolean;
  always?: boolean;
  /** the field that must be requested from the server for this column */
  field?: string;
  /** further fields that its cells need */
  extraFields?: readonly string[];
  /** the server cannot export this column */
  screenOnly?: boolean;
  /** the column shows amounts, which need the row’s currency */
  money?: boolean;
}

const checkWidth = 36;
const cellPadding = 18;
const sortArrow = 18;
const headSize = 12;
/** Measures a record number with tabular digits. */
const numberWidth = (number: string) => textWidth(number.replaceAll(/\d/g, '0')) + 12;

/** The title column shrinks to the preferred width, then to the minimum, before the list scrolls horizontally. */
const titlePreferredWidth = 230;
const titleMinWidth = 150;
/** The list's width in a 1280 px window, less the sidebar and scroll bar. Columns are sized to fit in it if possible. */
export const smallListWidth = 1045;
/** The minimum and maximum widths of a text column. */
const textMinWidth = 88;
const textMaxWidth = 280;
/** The least width that the title gets before the other columns grow beyond their content. */
const titleRoomyWidth = 420;
/** The width up to which a status is shown in full. It fits the longest built-in one. */
const statusMaxWidth = 210;

/** These columns are never truncated, because a partial value is useless. */
const untruncatedColumns = ['number', 'phone', 'start', 'end', 'due', 'changedAt', 'createdAt'];

const sum = (widths: readonly number[]): number => widths.reduce((all, width) => all + width, 0);

/**
 * Computes the CSS grid template that fits the given rows, and the width below which the list scrolls horizontally. The title takes the
 * remaining space until it fits, and then the columns grow in proportion. Numbers and dates are never truncated.
 */
export function computeGridLayout(
  columns: readonly RecordColumn[],
  rows: readonly RecordRow[],
  sort = '',
): { template: string; minWidth: number } {
  const neededBy = ({ id, cellText, extraWidth = 0 }: RecordColumn) => {
    const widthOf = untruncatedColumns.includes(id) ? numberWidth : textWidth;
    const longest = cellText === undefined ? 0 : Math.max(0, ...rows.map((row) => widthOf(cellText(row))));
    return longest + extraWidth + cellPadding;
  };
  const sized = columns.map((column) => {
    const { id, label } = column;
    const head = textWidth(label, headSize) + cellPadding + (sort.replace('-', '') === id ? sortArrow : 0);
    const most = Math.max(head, id === 'number' ? neededBy(column) : Math.min(neededBy(column), textMaxWidth));
    return { id, most, least: untruncatedColumns.includes(id) ? most : Math.max(head, Math.min(most, textMinWidth)) };
  });
  const others = sized.filter(({ id }) => id !== 'title');
  const left = (taken: readonly number[]) => smallListWidth - checkWidth - sum(taken);
  // A status, a priority or an amount is hard to recognise from its beginning, so these take spare width before the other columns do.
  const status = others.find(({ id }) => id === 'status' || id === 'stage');
  const priority = others.find(({ id }) => id === 'priority');
  const amounts = others.filter(({ id }) => columns.some((column) => column.id === id && column.money === true));
  for (const column of [status, priority, ...amounts]) {
    if (column === undefined) continue;
    const spare = left(others.map(({ least }) => least)) - titleMinWidth;
    column.least = Math.max(column.least, Math.min(column.most, statusMaxWidth, column.least + spare));
  }
  const title = Math.max(
    titleMinWidth,
    Math.min(
      Math.max(titlePreferredWidth, left(others.map(({ most }) => most))),
      left(others.map(({ least }) => least)),
      sized.find(({ id }) => id === 'title')?.most ?? 0,
    ),
  );
  const titleColumn = columns.find(({ id }) => id === 'title');
  const roomyTitle = Math.max(titleRoomyWidth, titleColumn === undefined ? 0 : neededBy(titleColumn));
  const roomyList = checkWidth + roomyTitle + sum(others.map(({ most }) => most));
  const tracks = sized.map(({ id, least, most }) => {
    if (id === 'title') return `minmax(${String(title)}px, 1fr)`;
    if (id === 'number' || titleColumn === undefined) return `minmax(${String(least)}px, ${String(most)}px)`;
    return `minmax(${String(least)}px, max(${String(most)}px, ${((100 * most) / roomyList).toFixed(1)}%))`;
  });
  return {
    template: [`${String(checkWidth)}px`, ...tracks].join(' '),
    minWidth: checkWidth + title + sum(others.map(({ least }) => least)),
  };
}

/** Shows a due date, highlighted if it has passed or is near. */
export function DueDate({ at }: { at: string | null }) {
  const t = useText();
  const language = useLanguage();
  const now = useNow();
  const instant = parseInstant(at);
  if (instant === null) return <span className="faint">{t.common.unset}</span>;
  const left = instant.getTime() - now.getTime();
  const tone = left < 0 ? classes.bad : left < dueSoonMs ? classes.risk : undefined;
  return (
    <span className={`${classes.due ?? ''} ${tone ?? ''}`}>
      {left < 0 && <IconAlertTriangle size={14} stroke={1.5} aria-hidden />}
      <time className="num" dateTime={instant.toISOString()} title={formatDateTime(instant, language)}>
        {formatDeadline(t, instant, now, language)}
      </time>
    </span>
  );
}

/**
 * The title cell: a link to the record, up to three tags, and markers if the record is restricted, inactive or has tentative
 * edits, sync conflicts or parked edits.
 */
function Title({ row }: { row: RecordRow }) {
  const t = useText();
  const Face = useKindConfig(row.kind)?.rowIcon;
  return (
    <span className={classes.titleCell}>
      <UnreadDot id={row.id} />
      {Face !== undefined && <Face row={row} />}
      <RowLink record={row} className={classes.title ?? ''}>
        {row.title === '' ? t.ticket.noTitle : row.title}
      </RowLink>
      <RestrictionBadge team={row.restrictedTo} short />
      {row.inactive === true && <span className={classes.tag}>{t.people.inactive}</span>}
      {row.pending && <PendingDot />}
      {row.conflicts > 0 && (
        <IconGitMerge
          size={15}
          stroke={1.5}
          className={classes.risk ?? ''}
          aria-label={t.tickets.rowConflicts({ count: row.conflicts })}
        />
      )}
      {row.parked > 0 && (
        <IconHandStop
          size={15}
          stroke={1.5}
          className={classes.risk ?? ''}
          aria-label={t.tickets.rowParked({ count: row.parked })}
        />
      )}
      <span className={classes.tags}>
        {row.tags.slice(0, 3).map((tag) => (
          <span key={tag} className={classes.tag}>
            {tagLabel(t, tag)}
          </span>
        ))}
      </span>
    </span>
  );
}

const almostHourMs = 3_540_000;

/**
 * Returns the text by which to size a column that shows `at` as a relative time. It is the longer of the current text and the text for
 * almost an hour ago, so that the column still fits as time passes.
 */
function widestTimeText(language: Language, at: unknown): string {
  const instant = typeof at === 'string' ? parseInstant(at) : null;
  if (instant === null) return '';
  const now = new Date();
  const [words = '', later = ''] = [instant, new Date(now.getTime() - almostHourMs)].map((time) =>
    relativeTime(time, now, language),
  );
  return words.length > later.length ? words : later;
}

/** Reports whether a field is shown as a relative time. Planned starts and ends are shown as a date and time. */
const isRelativeTime = (field: FieldMeta): boolean =>
  field.type === 'instant' && field.day !== true && !['start', 'end'].includes(field.name);

/** Formats a row's value of a field as text; '' if it is empty. */
function cellText(t: Catalogue, language: Language, row: RecordRow, field: FieldMeta, currency = ''): string {
  const value = row.values[field.name] ?? null;
  if (isEncodedText(field.name))
    return (typeof value === 'string' ? [value] : asList(value))
      .map((one) => describeEncodedText(t, undefined, field.name, one))
      .join(', ');
  return formatFieldValue(
    t,
    language,
    { name: field.name, type: field.type, value, display: row.words[field.name] ?? '', day: field.day === true },
    field.choices ?? [],
    currency,
  );
}

/** Stands in for the currency code when a column of amounts is measured. */
const wideCurrency = 'MXN';

/** The cell of an amount, in the row's currency or else the organisation's. */
function Amount({ row, field }: { row: RecordRow; field: FieldMeta }) {
  const t = useText();
  const language = useLanguage();
  const meta = useMeta();
  return cellText(t, language, row, field, row.currency ?? currencyOf(meta, row.values['currency']));
}

const isDueDay = (field: FieldMeta): boolean => field.name === 'due_on' && field.day === true;

/** The cell of a due date without a time, which is highlighted once that day has passed. */
function DueDayCell({ row, text }: { row: RecordRow; text: string }) {
  const t = useText();
  if (daysOverdue(row, useNow()) === 0) return text;
  return (
    <span className={`${classes.due ?? ''} ${classes.bad ?? ''}`}>
      <IconAlertTriangle size={14} stroke={1.5} aria-label={t.tickets.overdue} />
      {text}
    </span>
  );
}

/** The cell of any field: a relative time or the formatted value, with an icon if the choice has one. */
function Value({ row, field }: { row: RecordRow; field: FieldMeta }) {
  const t = useText();
  const language = useLanguage();
  const value = row.values[field.name] ?? null;
  if (isRelativeTime(field) && typeof value === 'string') return <RelativeTime at={value} />;
  const text = cellText(t, language, row, field);
  if (text === '') return <span className="faint">{t.common.unset}</span>;
  if (isDueDay(field)) return <DueDayCell row={row} text={text} />;
  if (field.type === 'money') return <Amount row={row} field={field} />;
  if (field.name === sampleSourcesField) return <SampleSourceList sources={asList(value)} />;
  const picture = field.choices?.find((choice) => choice.key === value)?.icon;
  if (!hasAssetIcon(picture)) return text;
  return (
    <span className={classes.pictured}>
      <RecordIcon name={picture} kind={row.kind} size={15} />
      <span className="ellipsis">{text}</span>
    </span>
  );
}

/** The width in pixels of the icon before a cell's text. */
const iconWidth = 22;

/**
 * Returns the width in pixels that a list cell needs beyond its measured text: room for an icon, or for an audit's sample sources, which
 * are measured as stored but shown as longer descriptions.
 */
function extraWidthOf(field: FieldMeta): number {
  if (field.name === sampleSourcesField) return textMaxWidth;
  return isDueDay(field) || (field.choices ?? []).some((choice) => hasAssetIcon(choice.icon)) ? iconWidth : 0;
}

/** Returns the built-in columns by ID. Every row carries their data. */
function builtInColumns(t: Catalogue, language: Language): Record<string, RecordColumn> {
  const time = (at: unknown) => widestTimeText(language, at);
  const unset = <span className="faint">{t.common.unset}</span>;
  const person = (of: (row: RecordRow) => RecordRow['assignee']): Omit<RecordColumn, 'id' | 'label'> => ({
    cellText: (r) => of(r)?.title ?? t.tickets.unassignedCell,
    extraWidth: iconWidth + 4,
    shown: true,
    cell: (r) => {
      const ref = of(r);
      return ref === null ? <span className="faint">{t.tickets.unassignedCell}</span> : <PersonName name={ref.title} />;
    },
  });
  const category = (r: RecordRow) => (r.categoryLabel === undefined ? (r.category ?? '') : t.term(r.categoryLabel));
  const teams = (r: RecordRow) =>
    [r.team ?? [], r.otherTeams ?? []]
      .flat()
      .map(({ title }) => title)
      .join(', ');
  const status: Omit<RecordColumn, 'id' | 'label'> = {
    cellText: (r) => t.term(r.statusLabel ?? r.status ?? ''),
    extraWidth: iconWidth,
    shown: true,
    cell: (r) =>
      r.status === undefined || r.status === '' ? (
        unset
      ) : (
        <StatusBadge status={r.status} label={r.statusLabel ?? r.status} phase={r.statusPhase ?? ''} />
      ),
  };
  const columns: RecordColumn[] = [
    {
      id: 'number',
      label: t.tickets.number,
      cellText: numberOf,
      always: true,
      cell: (r) => <span className={`num ${r.number === null ? 'muted' : ''}`}>{numberOf(r)}</span>,
    },
    {
      id: 'title',
      label: t.tickets.titleColumn,
      cellText: (r) => r.title,
      always: true,
      cell: (r) => <Title row={r} />,
    },
    { id: 'status', label: t.tickets.status, ...status },
    { id: 'stage', label: t.fields.stage, ...status },
    {
      id: 'priority',
      label: t.tickets.priority,
      cellText: (r) => t.term(r.priorityLabel ?? r.priority ?? ''),
      extraWidth: iconWidth,
      shown: true,
      cell: (r) =>
        r.priority === null || r.priority === '' ? (
          unset
        ) : (
          <PriorityBadge priority={r.priority} label={r.priorityLabel ?? r.priority} />
        ),
    },
    { id: 'assignee', label: t.tickets.assignee, ...person((r) => r.assignee) },
    { id: 'owner', label: t.fields.owner, ...person((r) => r.owner) },
    {
      id: 'team',
      label: t.tickets.team,
      cellText: teams,
      cell: (r) => (teams(r) === '' ? unset : teams(r)),
    },
    {
      id: 'due',
      label: t.tickets.due,
      cellText: (r) => (r.due === null ? '' : formatDeadline(t, new Date(r.due), new Date(), language)),
      extraWidth: iconWidth,
      shown: true,
      cell: (r) => <DueDate at={r.due} />,
    },
    {
      id: 'changedAt',
      label: t.tickets.changed,
      cellText: (r) => time(r.changedAt),
      shown: true,
      cell: (r) => <RelativeTime at={r.changedAt} className="muted" />,
    },
    {
      id: 'createdAt',
      label: t.tickets.created,
      cellText: (r) => time(r.createdAt),
      cell: (r) => <RelativeTime at={r.createdAt} className="muted" />,
    },
    {
      id: 'category',
      label: t.tickets.category,
      cellText: category,
      cell: (r) => (category(r) === '' ? unset : category(r)),
    },
    { id: 'site', label: t.tickets.site, cellText: (r) => r.site, unsorted: true, cell: (r) => r.site },
    {
      id: 'service',
      label: t.tickets.service,
      cellText: (r) => r.service?.title ?? '',
      cell: (r) => (r.service === null ? unset : <RecordLink record={r.service} />),
    },
  ];
  return Object.fromEntries(columns.map((column) => [column.id, column]));
}

/** Returns the built-in columns with the given IDs. */
export function namedColumns(t: Catalogue, language: Language, names: readonly string[]): RecordColumn[] {
  const known = builtInColumns(t, language);
  return names.flatMap((name) => known[name] ?? []);
}

/**
 * Returns the columns that a feature configured for a kind. Those in `chosen` are visible by default, and can be any of its fields or of
 * the `extra` columns.
 */
export function configuredColumns(
  t: Catalogue,
  language: Language,
  kind: KindDetail,
  chosen: readonly string[],
  extra: readonly RecordColumn[] = [],
): RecordColumn[] {
  const all = [...columnsOf(t, language, kind, []), ...extra];
  const shown = chosen.flatMap((name) => {
    const column = all.find(({ id }) => id === name);
    return column === undefined ? [] : { ...column, shown: true };
  });
  return [...shown, ...extra.filter(({ id }) => !chosen.includes(id))];
}

/** Reports whether a field gets no column, because it is too long or is shown in the title column. */
const hasNoColumn = (field: FieldMeta, title: string): boolean =>
  field.type === 'markdown' || field.rule === 'list' || [title, 'tags', 'former_numbers'].includes(field.name);

/**
 * Derives a list's columns from a kind's definition. The columns in `first`, if any, lead and are the only ones
 * visible by default. They alone are returned while the definition is loading.
 */
export function columnsOf(
  t: Catalogue,
  language: Language,
  kind: KindDetail | undefined,
  first: readonly RecordColumn[],
): RecordColumn[] {
  if (kind === undefined) return [...first];
  const known = builtInColumns(t, language);
  const usual = ['due', 'changedAt', 'createdAt'].filter((name) => kind.sorts.includes(name));
  const fields = kind.fields
    .filter((field) => !hasNoColumn(field, kind.title))
    .map(
      (field): RecordColumn =>
        known[field.name] ?? {
          id: field.name,
          label: isMinutesField(field) ? withoutMinutesUnit(fieldLabel(t, field.label)) : fieldLabel(t, field.label),
          unsorted: !kind.sorts.includes(field.name),
          field: field.name,
          money: field.type === 'money',
          cellText: (row) =>
            isRelativeTime(field)
              ? widestTimeText(language, row.values[field.name])
              : cellText(t, language, row, field, wideCurrency),
          extraWidth: extraWidthOf(field),
          cell: (row) => <Value row={row} field={field} />,
        },
    );
  const title = kind.fields.find((field) => field.name === kind.title);
  const heads = namedColumns(
    t,
    language,
    kind.prefix === undefined || kind.prefix === '' ? ['title'] : ['number', 'title'],
  ).map((column) =>
    column.id === 'title' && title !== undefined ? { ...column, label: fieldLabel(t, title.label) } : column,
  );
  // If a feature configures columns, only those are visible by default. The others can be enabled.
  const all =
    first.length > 0
      ? [...first, ...[...fields, ...namedColumns(t, language, usual)].map((column) => ({ ...column, shown: false }))]
      : [...heads, ...fields, ...namedColumns(t, language, usual)];
  return all
    .filter((column, at) => all.findIndex((one) => one.id === column.id) === at)
    .map((column) => ({ ...column, unsorted: !kind.sorts.includes(column.id) }));
}

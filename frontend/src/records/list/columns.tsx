import { IconAlertTriangle, IconGitMerge, IconHandStop } from '@tabler/icons-react';
import type { ReactNode } from 'react';
import type { FieldMeta, KindDetail, RecordRow } from '@/bridge/api.gen';
import { type Catalogue, fieldLabel, type Language } from '@/lib/i18n';
import { textWidth } from '@/lib/textWidth';
import { parseInstant, relativeTime } from '@/lib/time';
import { useNow } from '@/state/clock';
import { useLanguage, useText } from '@/state/language';
import { Ago } from '@/ui/RelativeTime';
import { valueText } from '@/records/fields/spec';
import { useShownKind } from '@/records/kinds';
import { numberOf, RecordLink, RowLink } from '@/records/links';
import { PersonName, PriorityMark, StatusMark } from '@/ui/badges';
import { PendingDot } from '@/ui/PendingDot';
import { hasPicture, Picture } from '@/records/RecordIcon';
import classes from './records.module.css';

/** A column of a list of records. */
export interface RecordColumn {
  /** what the program sorts by as well */
  id: string;
  label: string;
  /** what stands in a row, in words: the column has room for them */
  reads?: (row: RecordRow) => string;
  /** how much room it needs beside its words, or without any */
  room?: number;
  cell: (row: RecordRow, index: number) => ReactNode;
  /** the program does not sort by it */
  unsorted?: boolean;
  /** is there although nobody asked for it; the number and the title always are */
  shown?: boolean;
  always?: boolean;
  /** what it shows stands in this field, which has to be asked for */
  field?: string;
}

const checkWidth = 36;
const cellPadding = 18;
const sortArrow = 18;
const headSize = 12;
/** A number's digits are all as wide as the widest. */
const numberWidth = (number: string) => textWidth(number.replaceAll(/\d/g, '0')) + 12;

/** Long titles keep so much where there is little room, and even less before a list scrolls sideways. */
const titleUsual = 230;
const titleLeast = 150;
/** What a window 1280 wide leaves for a list beside the sidebar and the scroll bar: so much fits without scrolling sideways, if it can. */
export const smallList = 1045;
/** Where the list is narrow a column keeps this much before it scrolls sideways, and where it is wide it takes no more. */
const wordsLeast = 88;
const wordsMost = 280;

/** A part of these says nothing. */
const shownWhole = ['number', 'changedAt', 'createdAt'];

const sum = (widths: readonly number[]): number => widths.reduce((all, width) => all + width, 0);

/**
 * The grid's columns, each with room for what stands in these rows, and the width below which the list scrolls sideways. The title takes what is left. Numbers
 * and dates are shown whole.
 */
export function gridOf(
  columns: readonly RecordColumn[],
  rows: readonly RecordRow[],
  sort = '',
): { template: string; minWidth: number } {
  const neededBy = ({ id, reads, room = 0 }: RecordColumn) => {
    const widthOf = shownWhole.includes(id) ? numberWidth : textWidth;
    const longest = reads === undefined ? 0 : Math.max(0, ...rows.map((row) => widthOf(reads(row))));
    return longest + room + cellPadding;
  };
  const sized = columns.map((column) => {
    const { id, label } = column;
    const head = textWidth(label, headSize) + cellPadding + (sort.replace('-', '') === id ? sortArrow : 0);
    const most = Math.max(head, id === 'number' ? neededBy(column) : Math.min(neededBy(column), wordsMost));
    return { id, most, least: shownWhole.includes(id) ? most : Math.max(head, Math.min(most, wordsLeast)) };
  });
  const others = sized.filter(({ id }) => id !== 'title');
  const left = (taken: readonly number[]) => smallList - checkWidth - sum(taken);
  const title = Math.max(
    titleLeast,
    Math.min(
      Math.max(titleUsual, left(others.map(({ most }) => most))),
      left(others.map(({ least }) => least)),
      sized.find(({ id }) => id === 'title')?.most ?? 0,
    ),
  );
  const tracks = sized.map(({ id, least, most }) =>
    id === 'title' ? `minmax(${String(title)}px, 1fr)` : `minmax(${String(least)}px, ${String(most)}px)`,
  );
  return {
    template: [`${String(checkWidth)}px`, ...tracks].join(' '),
    minWidth: checkWidth + title + sum(others.map(({ least }) => least)),
  };
}

const riskMs = 4 * 3_600_000;

/** What runs out when; what already has, or soon will, stands out. */
export function Due({ at }: { at: string | null }) {
  const t = useText();
  const now = useNow();
  const instant = parseInstant(at);
  if (instant === null) return <span className="faint">{t.common.unset}</span>;
  const left = instant.getTime() - now.getTime();
  const tone = left < 0 ? classes.bad : left < riskMs ? classes.risk : undefined;
  return (
    <span className={`${classes.due ?? ''} ${tone ?? ''}`}>
      {left < 0 && <IconAlertTriangle size={14} stroke={1.5} aria-label={t.tickets.overdue} />}
      <Ago at={at} />
    </span>
  );
}

function Title({ row }: { row: RecordRow }) {
  const t = useText();
  const Face = useShownKind(row.kind)?.face;
  return (
    <span className={classes.titleCell}>
      {Face !== undefined && <Face row={row} />}
      <RowLink record={row} className={classes.title ?? ''}>
        {row.title === '' ? t.ticket.noTitle : row.title}
      </RowLink>
      {row.inactive === true && <span className={classes.tag}>{t.people.inactive}</span>}
      {row.pending && <PendingDot />}
      {row.conflicts > 0 && (
        <IconGitMerge
          size={15}
          stroke={1.5}
          className={classes.risk ?? ''}
          aria-label={t.tickets.rowConflicts(row.conflicts)}
        />
      )}
      {row.parked > 0 && (
        <IconHandStop
          size={15}
          stroke={1.5}
          className={classes.risk ?? ''}
          aria-label={t.tickets.rowParked(row.parked)}
        />
      )}
      <span className={classes.tags}>
        {row.tags.slice(0, 3).map((tag) => (
          <span key={tag} className={classes.tag}>
            {tag}
          </span>
        ))}
      </span>
    </span>
  );
}

const almostHourMs = 3_540_000;

/** A time as it stands in a row, or will within the hour where that is longer. */
function timeWords(language: Language, at: unknown): string {
  const instant = typeof at === 'string' ? parseInstant(at) : null;
  if (instant === null) return '';
  const now = new Date();
  const [words = '', later = ''] = [instant, new Date(now.getTime() - almostHourMs)].map((one) =>
    relativeTime(one, now, language),
  );
  return words.length > later.length ? words : later;
}

/** Tells a time that is read as how far it is from now. What is planned is read by its date and hour. */
const isMoment = (field: FieldMeta): boolean =>
  field.type === 'instant' && field.day !== true && !['start', 'end'].includes(field.name);

function wordsOf(t: Catalogue, language: Language, row: RecordRow, field: FieldMeta): string {
  const value = row.values[field.name] ?? null;
  return valueText(
    t,
    language,
    { type: field.type, value, display: row.words[field.name] ?? '', day: field.day === true },
    field.choices ?? [],
  );
}

function Value({ row, field }: { row: RecordRow; field: FieldMeta }) {
  const t = useText();
  const language = useLanguage();
  const value = row.values[field.name] ?? null;
  if (isMoment(field)) return <Ago at={typeof value === 'string' ? value : null} />;
  const text = wordsOf(t, language, row, field);
  if (text === '') return <span className="faint">{t.common.unset}</span>;
  const picture = field.choices?.find((choice) => choice.key === value)?.icon;
  if (!hasPicture(picture)) return text;
  return (
    <span className={classes.pictured}>
      <Picture name={picture} kind={row.kind} size={15} />
      <span className="ellipsis">{text}</span>
    </span>
  );
}

/** Room for the picture or the mark that stands before some words. */
const markRoom = 22;
/** Columns that rows can show by themselves, by the field that they belong to. */
function ownColumns(t: Catalogue, language: Language): Record<string, RecordColumn> {
  const time = (at: unknown) => timeWords(language, at);
  const unset = <span className="faint">{t.common.unset}</span>;
  const person = (of: (row: RecordRow) => RecordRow['assignee']): Omit<RecordColumn, 'id' | 'label'> => ({
    reads: (r) => of(r)?.title ?? t.tickets.unassignedCell,
    room: markRoom + 4,
    shown: true,
    cell: (r) => {
      const one = of(r);
      return one === null ? <span className="faint">{t.tickets.unassignedCell}</span> : <PersonName name={one.title} />;
    },
  });
  const status: Omit<RecordColumn, 'id' | 'label'> = {
    reads: (r) => t.common.word(r.statusLabel ?? r.status ?? ''),
    room: markRoom,
    shown: true,
    cell: (r) =>
      r.status === undefined || r.status === '' ? (
        unset
      ) : (
        <StatusMark status={r.status} label={r.statusLabel ?? r.status} phase={r.statusPhase ?? ''} />
      ),
  };
  const columns: RecordColumn[] = [
    {
      id: 'number',
      label: t.tickets.number,
      reads: numberOf,
      always: true,
      cell: (r) => <span className={`num ${r.number === null ? 'muted' : ''}`}>{numberOf(r)}</span>,
    },
    {
      id: 'title',
      label: t.tickets.titleColumn,
      reads: (r) => r.title,
      always: true,
      cell: (r) => <Title row={r} />,
    },
    { id: 'status', label: t.tickets.status, ...status },
    { id: 'stage', label: t.fields.stage, ...status },
    {
      id: 'priority',
      label: t.tickets.priority,
      reads: (r) => t.common.word(r.priorityLabel ?? r.priority ?? ''),
      room: markRoom,
      shown: true,
      cell: (r) =>
        r.priority === null || r.priority === '' ? (
          unset
        ) : (
          <PriorityMark priority={r.priority} label={r.priorityLabel ?? r.priority} />
        ),
    },
    { id: 'assignee', label: t.tickets.assignee, ...person((r) => r.assignee) },
    { id: 'owner', label: t.fields.owner, ...person((r) => r.owner) },
    {
      id: 'team',
      label: t.tickets.team,
      reads: (r) => r.team?.title ?? '',
      cell: (r) => r.team?.title ?? unset,
    },
    {
      id: 'due',
      label: t.tickets.due,
      reads: (r) => time(r.due),
      room: markRoom,
      shown: true,
      cell: (r) => <Due at={r.due} />,
    },
    {
      id: 'changedAt',
      label: t.tickets.changed,
      reads: (r) => time(r.changedAt),
      shown: true,
      cell: (r) => <Ago at={r.changedAt} className="muted" />,
    },
    {
      id: 'createdAt',
      label: t.tickets.created,
      reads: (r) => time(r.createdAt),
      cell: (r) => <Ago at={r.createdAt} className="muted" />,
    },
    {
      id: 'category',
      label: t.tickets.category,
      reads: (r) => r.category ?? '',
      cell: (r) => (r.category === undefined || r.category === '' ? unset : r.category),
    },
    { id: 'site', label: t.tickets.site, reads: (r) => r.site, unsorted: true, cell: (r) => r.site },
    {
      id: 'service',
      label: t.tickets.service,
      reads: (r) => r.service?.title ?? '',
      cell: (r) => (r.service === null ? unset : <RecordLink record={r.service} />),
    },
  ];
  return Object.fromEntries(columns.map((column) => [column.id, column]));
}

/** Columns by name. */
export function namedColumns(t: Catalogue, language: Language, names: readonly string[]): RecordColumn[] {
  const known = ownColumns(t, language);
  return names.flatMap((name) => known[name] ?? []);
}

/** The columns that a feature names for the lists of a kind, any of its fields among them, all of them shown. */
export function chosenColumns(
  t: Catalogue,
  language: Language,
  kind: KindDetail,
  chosen: readonly string[],
): RecordColumn[] {
  const all = columnsOf(t, language, kind, []);
  return chosen.flatMap((name) => {
    const column = all.find(({ id }) => id === name);
    return column === undefined ? [] : { ...column, shown: true };
  });
}

/** Fields that no column has room for, or that stand in the title's. */
const withoutColumn = (field: FieldMeta, title: string): boolean =>
  field.type === 'markdown' || field.rule === 'list' || field.name === title || field.name === 'tags';

/** The columns that follow from what the program says of a kind. Those of `first` are there before anything is known of it. */
export function columnsOf(
  t: Catalogue,
  language: Language,
  kind: KindDetail | undefined,
  first: readonly RecordColumn[],
): RecordColumn[] {
  if (kind === undefined) return [...first];
  const known = ownColumns(t, language);
  const usual = ['due', 'changedAt', 'createdAt'].filter((name) => kind.sorts.includes(name));
  const fields = kind.fields
    .filter((field) => !withoutColumn(field, kind.title))
    .map(
      (field): RecordColumn =>
        known[field.name] ?? {
          id: field.name,
          label: fieldLabel(t, field.name, field.label),
          unsorted: !kind.sorts.includes(field.name),
          field: field.name,
          reads: (row) =>
            isMoment(field) ? timeWords(language, row.values[field.name]) : wordsOf(t, language, row, field),
          room: (field.choices ?? []).some((choice) => hasPicture(choice.icon)) ? markRoom : 0,
          cell: (row) => <Value row={row} field={field} />,
        },
    );
  const title = kind.fields.find((field) => field.name === kind.title);
  const heads = namedColumns(
    t,
    language,
    kind.prefix === undefined || kind.prefix === '' ? ['title'] : ['number', 'title'],
  ).map((column) =>
    column.id === 'title' && title !== undefined
      ? { ...column, label: fieldLabel(t, title.name, title.label) }
      : column,
  );
  // Whoever names the columns of a list means these; all others are there to be chosen.
  const all =
    first.length > 0
      ? [...first, ...[...fields, ...namedColumns(t, language, usual)].map((column) => ({ ...column, shown: false }))]
      : [...heads, ...fields, ...namedColumns(t, language, usual)];
  return all
    .filter((column, at) => all.findIndex((one) => one.id === column.id) === at)
    .map((column) => ({ ...column, unsorted: !kind.sorts.includes(column.id) }));
}

import type { Choice, FieldValue, FieldView, Meta } from '@/bridge/api.gen';
import { isTicketKind } from '@/bridge/ticketKinds';
import type { FieldRule, FieldType } from '@/bridge/types';
import { compareNames } from '@/lib/collation';
import { type Catalogue, fieldLabel, formatLocale } from '@/lib/i18n';
import { unescapeMarkdown } from '@/lib/literalText';
import { isMinutesField, withoutMinutesUnit } from '@/lib/minutes';
import { formatAmount } from '@/lib/money';
import { decimalFields, rateField, formatExchangeRate, formatTypedDecimal } from '@/lib/numbers';
import { formatReading, limitFields } from '@/lib/readings';
import { formatDateOrTime, formatDate, formatDurationMinutes, parseInstant } from '@/lib/time';
import { storedDateToInstant } from '@/lib/dateOnly';
import { siteZone, zoneNames } from '@/lib/zone';
import { asList, rawText } from '@/state/mutations';
import { choicesOf, targetOf } from '@/state/metadata';

/** Everything that an input needs to know about a field. */
export interface FieldSpec {
  name: string;
  label: string;
  type: FieldType;
  rule: FieldRule;
  choices: Choice[];
  /** the kind that a reference points to */
  target: string;
  required: boolean;
  /** the instant is a date without a time */
  day?: boolean;
  /** only people whose roles may edit tickets can be chosen */
  agentsOnly?: boolean;
  /** for a ticket's category, the names of the subcategories by category key */
  subcategories?: Record<string, string[]> | undefined;
}

interface PartialField {
  name: string;
  label: string;
  type: FieldType;
  rule?: FieldRule | undefined;
  choices?: Choice[] | null | undefined;
  target?: string | undefined;
  required?: boolean | undefined;
  day?: boolean | undefined;
}

/**
 * Returns what is needed to show and edit a field: its translated label, type, merge rule, choices and referenced kind. Whatever `field`
 * leaves out is taken from the kind's definition in `meta`.
 */
export function resolveFieldSpec(t: Catalogue, meta: Meta | undefined, kind: string, field: PartialField): FieldSpec {
  const defined = meta?.kinds.find((one) => one.name === kind)?.fields.find((one) => one.name === field.name);
  const own = field.choices ?? [];
  const known = (own.length > 0 ? own : choicesOf(meta, kind, field.name)).map((one) => ({
    ...one,
    label: t.term(one.label),
  }));
  const listed = known.length === 0 && field.type === 'text' ? listedChoices(t, meta, kind, field.name) : [];
  const label = isMinutesField(field) ? withoutMinutesUnit(fieldLabel(t, field.label)) : fieldLabel(t, field.label);
  return {
    name: field.name,
    label: labelInKind(t, kind, field.name) ?? label,
    type: listed.length > 0 ? 'choice' : field.type,
    rule:
      field.rule ??
      defined?.rule ??
      (['tags', 'watchers', 'members', 'roles', 'services', 'depends_on'].includes(field.name) ? 'set' : 'register'),
    choices: listed.length > 0 ? listed : known,
    target: field.target ?? targetOf(meta, kind, field.name),
    required: field.required ?? false,
    agentsOnly: field.name === 'assignee' && isTicketKind(kind),
    subcategories: field.name === 'category' && isTicketKind(kind) ? meta?.subcategories : undefined,
    day: field.day ?? defined?.day ?? false,
  };
}

const peopleKinds: readonly string[] = ['person', 'team', 'site'];

/** Returns the label of a common field that has a narrower meaning in one kind, or undefined if its usual label applies. */
function labelInKind(t: Catalogue, kind: string, field: string): string | undefined {
  if (field === 'title' && peopleKinds.includes(kind)) return t.common.name;
  if (field === 'team' && kind === 'person') return t.people.primaryTeam;
  return field === 'watchers' && kind === 'report' ? t.reports.recipients : undefined;
}

/** The kinds that hold Holdfast's own bookkeeping, which are not offered for a token's scope. */
const internalKinds: readonly string[] = [
  'invite',
  'cluster',
  'repository',
  'connection_secret',
  'connection_progress',
  'delivery',
  'sign_in_method',
];

/** Returns the choices for text fields with a fixed set of values: site codes, a site's time zone and the record types of a webhook or token. */
function listedChoices(t: Catalogue, meta: Meta | undefined, kind: string, name: string): Choice[] {
  if (name === 'hook_kinds' || name === 'token_kinds')
    return (meta?.kinds ?? [])
      .filter((one) => name === 'hook_kinds' || !internalKinds.includes(one.name))
      .map((one) => ({ key: one.name, label: t.term(one.label) }))
      .sort((a, b) => compareNames(a.label, b.label));
  if (name === 'site')
    return (meta?.sites ?? []).map((site) => ({ key: site.code, label: `${site.name} (${site.code})` }));
  if (kind === 'site' && name === 'zone')
    return zoneNames(siteZone()).map((zone) => ({ key: zone, label: zone.replaceAll('_', ' ') }));
  return [];
}

const defaultValues: Record<string, Record<string, FieldValue>> = {
  person: { active: true },
  team: { assignment_method: 'manual' },
  change: { recorded: 'beforehand' },
  contract: { notice_unit: 'months', price_period: 'once' },
};

/** Returns the field with its implied default if it is unset. For example, a person is active by default. */
export function withDefaultValue<Field extends Pick<FieldView, 'name' | 'value'>>(kind: string, field: Field): Field {
  const value = defaultValues[kind]?.[field.name];
  return value !== undefined && field.value === null ? { ...field, value } : field;
}

/** Returns the currency of a record's amounts: the value of its own currency field, or else the organisation's original one. */
export function currencyOf(meta: Meta | undefined, own: FieldValue | undefined): string {
  const code = typeof own === 'string' ? own.trim().toUpperCase() : '';
  return code === '' ? (meta?.originalCurrency ?? meta?.currency ?? '') : code;
}

/** Formats a field's value for display. References use the display name from the server. */
export function formatFieldValue(
  t: Catalogue,
  language: string,
  field: Pick<FieldView, 'type' | 'value' | 'display' | 'day'> & { name?: string },
  choices: readonly Choice[],
  currency = '',
): string {
  const { value, type, display } = field;
  if (value === null || value === '' || (Array.isArray(value) && value.length === 0)) return '';
  if (Array.isArray(value)) {
    if (display === undefined || display === '')
      return asList(value)
        .map((one) => choiceLabel(t, choices, one))
        .join(', ');
    return type === 'choice' ? display.split(', ').map(t.term).join(', ') : display;
  }
  switch (type) {
    case 'markdown':
      return unescapeMarkdown(rawText(value));
    case 'flag':
      return value === true ? t.common.yes : t.common.no;
    case 'instant': {
      const at = parseInstant(rawText(value));
      if (at === null) return rawText(value);
      return field.day === true ? formatDate(storedDateToInstant(at), language) : formatDateOrTime(at, language);
    }
    case 'money':
      return formatAmount(Number(value), language, currency);
    case 'integer':
      return isMinutesField(field)
        ? formatDurationMinutes(t, Number(value))
        : Number(value).toLocaleString(formatLocale(language));
    case 'choice':
      return display !== undefined && display !== '' ? t.term(display) : choiceLabel(t, choices, rawText(value));
    case 'ref':
      return display ?? '';
    default:
      if (limitFields.includes(field.name ?? '')) return formatReading(rawText(value).replace(',', '.'), language);
      if (decimalFields.has(field.name ?? '')) return formatTypedDecimal(rawText(value), language);
      return field.name === rateField ? formatExchangeRate(rawText(value), language) : rawText(value);
  }
}

/** Returns the translated label of a choice, or the key itself if there is no such choice. */
function choiceLabel(t: Catalogue, choices: readonly Choice[], key: string): string {
  const label = choices.find((one) => one.key === key)?.label;
  return label === undefined ? key : t.term(label);
}

/** Returns the value of an unset field: an empty list for a set, or else null. */
export function emptyValue(spec: Pick<FieldSpec, 'rule'>): FieldValue {
  return spec.rule === 'set' ? [] : null;
}

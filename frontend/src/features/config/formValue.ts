import type { Catalogue } from '@/lib/i18n';
import { typedNamePattern, typedNames } from '@/lib/minutes';

/** A YAML mapping as a form reads it. It is not validated, so any value may be missing or of the wrong type. */
export type Mapping = Readonly<Record<string, unknown>>;

export const getString = (mapping: Mapping, name: string): string => {
  const value = mapping[name];
  return typeof value === 'string' ? value : typeof value === 'number' ? String(value) : '';
};

export const isMapping = (value: unknown): value is Mapping =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

export const getMapping = (mapping: Mapping, name: string): Mapping => {
  const value = mapping[name];
  return isMapping(value) ? value : {};
};

export const getMappings = (mapping: Mapping, name: string): readonly Mapping[] => {
  const value = mapping[name];
  return Array.isArray(value) ? value.filter(isMapping) : [];
};

/** Returns a copy with one key set, keeping the key order. An empty string, an empty list or false removes the key. */
export function withValue(mapping: Mapping, name: string, value: unknown): Mapping {
  const empty = value === '' || value === false || (Array.isArray(value) && value.length === 0);
  const rest = Object.fromEntries(Object.entries(mapping).filter(([key]) => key !== name));
  if (empty) return rest;
  return name in mapping
    ? Object.fromEntries(Object.entries(mapping).map(([key, old]) => [key, key === name ? value : old]))
    : { ...mapping, [name]: value };
}

export const replaceAt = (list: readonly Mapping[], at: number, next: Mapping): readonly Mapping[] =>
  list.map((item, i) => (i === at ? next : item));

const hoursPattern = /^([01]\d|2[0-3]):[0-5]\d-(([01]\d|2[0-3]):[0-5]\d|24:00)$/;

/** Parses hours such as "8:00 – 12:00; 13:00-17:00" into the calendar file's format. Returns null if they are invalid. */
export function parseHours(text: string): string[] | null {
  const parts = text
    .split(/[,;]/)
    .map((part) => part.replace(/\s|Uhr/g, '').replace(/[–—]/g, '-'))
    .filter((part) => part !== '')
    .map((part) => part.replace(/(^|-)(\d)(?=:|-|$)/g, '$10$2').replace(/(^|-)(\d\d)(?=-|$)/g, '$1$2:00'));
  return parts.every((part) => hoursPattern.test(part)) ? parts : null;
}

export const formatHours = (mapping: Mapping, name: string): string => {
  const value = mapping[name];
  return Array.isArray(value) ? value.join(', ') : '';
};

/** The units of SLA targets, with their names in the configuration file. */
const storedUnits = { minute: 'minute', hour: 'hour', businessDay: 'working day' } as const;
const units = ['minute', 'hour', 'businessDay'] as const;
const directions = ['before', 'after'] as const;

interface Target {
  count: number;
  unit: (typeof units)[number];
  endOfDay: boolean;
}

/** Parses a typed or stored SLA target, such as "4h" or "2 working days, end of day", into its parts. Returns null if it is invalid. */
function readTarget(text: string): Target | null {
  const pattern = new RegExp(
    String.raw`^(\d+)([.,]\d{1,2})? *([\p{L} ]+?)\.?(, *(?:${typedNamePattern('endOfDay')}))?$`,
    'u',
  );
  const [, whole = '0', fraction = '', name = '', end] = pattern.exec(text.toLowerCase()) ?? [];
  const unit = units.find((one) => typedNames(one).includes(name));
  const count = Number(whole + fraction.replace(',', '.'));
  if (unit === undefined || count === 0 || (end !== undefined && unit !== 'businessDay')) return null;
  if (Number.isInteger(count)) return { count, unit, endOfDay: end !== undefined };
  // The file holds whole numbers only.
  return unit === 'hour' ? { count: Math.round(count * 60), unit: 'minute', endOfDay: false } : null;
}

/** Formats an SLA target as it is written in the configuration file, such as "2 working days, end of day". */
const storedTarget = ({ count, unit, endOfDay }: Target): string =>
  `${String(count)} ${storedUnits[unit]}${count === 1 ? '' : 's'}${endOfDay ? ', end of day' : ''}`;

/**
 * Parses an SLA target such as "4h" or "2 Arbeitstage" into the file's format. Returns '' for empty text, which means
 * no target, and null for invalid text.
 */
export function parseTarget(text: string): string | null {
  if (text === '') return '';
  const target = readTarget(text);
  return target === null ? null : storedTarget(target);
}

/** Splits an escalation step such as "30 minutes before". Languages differ in whether the direction comes first or last. */
function readStep(text: string): { duration: string; direction: (typeof directions)[number] } | undefined {
  for (const direction of directions) {
    const names = typedNamePattern(direction);
    const duration = text.replace(new RegExp(`^(?:${names})|(?:${names})$`), '').trim();
    if (duration !== text) return { duration, direction };
  }
  return undefined;
}

/** Parses escalation steps such as "75%, 30 Minuten vorher" into the file's format. Returns null if any step is invalid. */
export function parseEscalationSteps(text: string): string[] | null {
  const steps = text
    .split(/[,;]/)
    .map((part) => part.trim().toLowerCase())
    .filter((part) => part !== '')
    .map((part) => {
      const percentage = /^(\d+) ?%$/.exec(part)?.[1];
      if (percentage !== undefined)
        return Number(percentage) < 1 || Number(percentage) > 1000 ? null : `${String(Number(percentage))}%`;
      const step = readStep(part);
      const target = readTarget(step?.duration ?? '');
      return step === undefined || target === null || target.unit === 'businessDay'
        ? null
        : `${storedTarget(target)} ${step.direction}`;
    });
  return steps.every((item) => item !== null) ? steps : null;
}

/** Formats stored escalation steps for display. */
export const formatEscalationSteps = (t: Catalogue, steps: readonly string[]): string =>
  steps
    .map((stored) => {
      const step = readStep(stored);
      return step === undefined
        ? stored
        : t.durations.slaTarget[step.direction]({ duration: formatTarget(t, step.duration) });
    })
    .join(', ');

/** Formats a stored SLA target for display. A target that cannot be read is shown as it is. */
export function formatTarget(t: Catalogue, stored: string): string {
  const target = readTarget(stored);
  if (target === null) return stored;
  const duration = t.durations.slaTarget[target.unit]({ count: target.count });
  return target.endOfDay ? t.durations.slaTarget.endOfDay({ duration }) : duration;
}

/** Applies a form edit, given as a function from the file's current value to its new one. */
export type UpdateValue = (next: (value: Mapping) => Mapping) => void;

export const getStrings = (mapping: Mapping, name: string): string[] => {
  const value = mapping[name];
  return Array.isArray(value) ? value.map(String) : [];
};

/** Splits comma-separated text such as "VPN, Wireless" into trimmed, non-empty items. */
export const splitList = (text: string): string[] =>
  text
    .split(',')
    .map((part) => part.trim())
    .filter((part) => part !== '');

/** Returns a copy of the list with one item moved to another index. */
export function moveItem<T>(list: readonly T[], from: number, to: number): T[] {
  const rest = list.filter((_, i) => i !== from);
  const part = list.slice(from, from + 1);
  return [...rest.slice(0, to), ...part, ...rest.slice(to)];
}

/** Derives an unused key from a label. Records store the key, so it must not change when the label does. */
export function uniqueKey(label: string, taken: readonly string[]): string {
  const slug = label
    .toLowerCase()
    .replaceAll('ß', 'ss')
    .normalize('NFD')
    .replaceAll(/\p{M}/gu, '')
    .replaceAll(/[^a-z0-9]+/g, '_')
    .replaceAll(/^_+|_+$/g, '');
  const base = slug === '' ? 'new' : slug;
  const firstUnused = (n: number): string => {
    const key = n === 1 ? base : `${base}_${String(n)}`;
    return taken.includes(key) ? firstUnused(n + 1) : key;
  };
  return firstUnused(1);
}

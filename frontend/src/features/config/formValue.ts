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

const units: readonly (readonly [RegExp, string, string])[] = [
  [/^(m|min|minutes?|minuten?)$/, 'minute', 'Minute'],
  [/^(h|std|hours?|stunden?)$/, 'hour', 'Stunde'],
  [/^(working ?days?|arbeitstage?|wd|at)$/, 'working day', 'Arbeitstag'],
];
const targetPattern = /^(\d+) *([a-z ]+?)\.?(, *(end of day|tagesende))?$/;

/** Parses an SLA target such as "4h" or "2 Arbeitstage" into the file's format. Returns null if it is invalid. */
export function parseTarget(text: string): string | null {
  if (text === '') return '';
  const [, amount = '', unit = '', end] = targetPattern.exec(text.toLowerCase()) ?? [];
  const found = units.find(([pattern]) => pattern.test(unit));
  const days = found?.[1] === 'working day';
  if (found === undefined || Number(amount) < 1 || (end !== undefined && !days)) return null;
  return `${String(Number(amount))} ${found[1]}${Number(amount) === 1 ? '' : 's'}${end === undefined ? '' : ', end of day'}`;
}

const stepDirections: readonly (readonly [RegExp, string, string])[] = [
  [/(before|vorher|davor)$/, 'before', 'vorher'],
  [/(after|nachher|danach)$/, 'after', 'nachher'],
];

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
      const direction = stepDirections.find(([pattern]) => pattern.test(part));
      const length = direction === undefined ? null : parseTarget(part.replace(direction[0], '').trim());
      return direction === undefined || length === null || length === '' || length.includes('day')
        ? null
        : `${length} ${direction[1]}`;
    });
  return steps.every((item) => item !== null) ? steps : null;
}

/** Formats stored escalation steps for display in English or German. */
export const formatEscalationSteps = (steps: readonly string[], german: boolean): string =>
  steps
    .map((step) => {
      const direction = german ? stepDirections.find(([pattern]) => pattern.test(step)) : undefined;
      return direction === undefined
        ? step
        : `${formatTarget(step.replace(direction[0], '').trim(), true)} ${direction[2]}`;
    })
    .join(', ');

/** Formats a stored SLA target for display in English or German. */
export function formatTarget(stored: string, german: boolean): string {
  const [, amount = '', unit = '', end] = targetPattern.exec(stored) ?? [];
  const found = units.find(([pattern]) => pattern.test(unit));
  if (!german || found === undefined) return stored;
  const pluralSuffix = Number(amount) === 1 ? '' : found[1] === 'working day' ? 'e' : 'n';
  return `${amount} ${found[2]}${pluralSuffix}${end === undefined ? '' : ', Tagesende'}`;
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

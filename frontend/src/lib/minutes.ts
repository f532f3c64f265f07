const decimal = String.raw`(\d+(?:[.,]\d{1,2})?)`;
const durationPattern = new RegExp(
  String.raw`^(?:${decimal}(?:d|days?|t|tage?))?(?:${decimal}(?::|h|hours?|std|stunden?))?(?:(\d+)(?:m|min|minute[sn]?)?)?$`,
);

/** Parses a duration such as "90", "1h30", "1:30", "1,5 Std" or "2 days" into minutes. Returns null for anything else. */
export function parseMinutes(typed: string): number | null {
  const [all = '', days = '0', hours = '0', minutes = '0'] =
    durationPattern.exec(typed.toLowerCase().replace(/\s/g, '')) ?? [];
  const read = (text: string) => Number(text.replace(',', '.'));
  return all === '' ? null : Math.round((read(days) * 24 + read(hours)) * 60 + read(minutes));
}

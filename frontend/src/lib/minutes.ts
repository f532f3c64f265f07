const figure = String.raw`(\d+(?:[.,]\d{1,2})?)`;
const span = new RegExp(
  String.raw`^(?:${figure}(?:d|days?|t|tage?))?(?:${figure}(?::|h|hours?|std|stunden?))?(?:(\d+)(?:m|min|minute[sn]?)?)?$`,
);

/** The minutes of "90", "1h30", "1:30", "1,5 Std" or "2 days"; null for anything else. */
export function typedMinutes(typed: string): number | null {
  const [all = '', days = '0', hours = '0', minutes = '0'] = span.exec(typed.toLowerCase().replace(/\s/g, '')) ?? [];
  const read = (text: string) => Number(text.replace(',', '.'));
  return all === '' ? null : Math.round((read(days) * 24 + read(hours)) * 60 + read(minutes));
}

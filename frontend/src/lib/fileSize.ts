import { formatLocale } from './i18n';

const units = ['B', 'kB', 'MB', 'GB'] as const;

/** Formats a size in decimal units: 812 B, 2.1 MB, 200 MB. */
export function formatFileSize(bytes: number, language: string): string {
  const step = Math.min(units.length - 1, bytes < 1 ? 0 : Math.floor(Math.log10(bytes) / 3));
  const amount = bytes / 1000 ** step;
  const digits = step > 0 && amount < 10 ? 1 : 0;
  return `${amount.toLocaleString(formatLocale(language), { maximumFractionDigits: digits, minimumFractionDigits: 0 })} ${units[step] ?? 'B'}`;
}

/** Formats the two halves of "2.1 of 8 MB", both in the unit of the total. */
export function formatFileProgress(part: number, whole: number, language: string): [part: string, whole: string] {
  const text = formatFileSize(whole, language);
  const unit = text.slice(text.lastIndexOf(' ') + 1);
  const step = Math.max(
    0,
    units.findIndex((one) => one === unit),
  );
  return [
    (part / 1000 ** step).toLocaleString(formatLocale(language), { maximumFractionDigits: step > 0 ? 1 : 0 }),
    text,
  ];
}

/** Names a pasted image, such as "Screenshot 2026-03-10 14.05.09.png". `word` is the first word, and `type` is the image's media type. */
export function screenshotName(word: string, at: Date, type: string): string {
  const two = (n: number) => String(n).padStart(2, '0');
  const day = `${String(at.getFullYear())}-${two(at.getMonth() + 1)}-${two(at.getDate())}`;
  return `${word} ${day} ${two(at.getHours())}.${two(at.getMinutes())}.${two(at.getSeconds())}.${type === 'image/jpeg' ? 'jpg' : 'png'}`;
}

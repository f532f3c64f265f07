import { formatLocale } from '@/lib/i18n/languages';
import { useStore } from '@/lib/store';
import { formatClockTime } from '@/lib/time';
import { useNow } from '@/state/clock';
import { useLanguage, useText } from '@/state/language';
import { sitePrefix, stored } from '../../database';

/** Says how large a carried site's data is, and how old. */
export function DataFacts({ code }: { code: string }) {
  const t = useText();
  const language = useLanguage();
  const now = useNow();
  const { datasets, session } = useStore(stored);
  const bytes = datasets.find(({ name }) => name === sitePrefix + code)?.bytes;
  if (bytes === undefined || session?.syncedAt === undefined)
    return <p className="muted">{t.phoneSites.notDownloaded}</p>;
  const [amount, unit] = bytes < 1e6 ? [Math.ceil(bytes / 1e3), 'kilobyte'] : [bytes / 1e6, 'megabyte'];
  const size = amount.toLocaleString(formatLocale(language), { style: 'unit', unit, maximumFractionDigits: 1 });
  return (
    <p className="muted">
      {t.phoneSites.facts({ size, time: formatClockTime(new Date(session.syncedAt), now, language) })}
    </p>
  );
}

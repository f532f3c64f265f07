import { IconAlertTriangle } from '@tabler/icons-react';
import { dayOf } from '@/lib/days';
import { formatIsoDay } from '@/lib/time';
import { useNow } from '@/state/clock';
import { useLanguage, useText } from '@/state/language';
import { ToneBadge } from '@/ui/badges';

/** Says on which day an inspection is due, or since when it is overdue. */
export function DueDay({ day }: { day: string | undefined }) {
  const t = useText();
  const shown = { day: formatIsoDay(day, useLanguage()) };
  const today = dayOf(useNow());
  if (day === undefined) return null;
  if (day >= today) return <span>{t.maintenance.due(shown)}</span>;
  return <ToneBadge tone="bad" icon={IconAlertTriangle} label={t.maintenance.overdue(shown)} />;
}

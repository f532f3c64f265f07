import { useQuery } from '@tanstack/react-query';
import { reportQueries } from '@/bridge/reports';
import { formatDateOrTime } from '@/lib/time';
import { useLanguage, useText } from '@/state/language';
import shared from '@/ui/area.module.css';
import { RecordLink } from '@/records/links';
import { Section } from '@/ui/page';
import { ShowMore, useShowMore } from '@/ui/ShowMore';

/** Lists the records that the user has to review, read or answer. */
export function DueItems() {
  const t = useText();
  const language = useLanguage();
  const paging = useShowMore(useQuery(reportQueries.due()).data?.due ?? [], 8);
  if (paging.all === 0) return null;
  return (
    <Section title={t.reports.due}>
      <ul className={shared.lines}>
        {paging.shown.map(({ record, what, on }) => (
          <li key={record.id + what}>
            <div className={shared.wide}>
              <RecordLink record={record} />
            </div>
            <span className="muted">
              {t.term(what)}
              {on !== undefined && ` · ${formatDateOrTime(new Date(on), language)}`}
            </span>
          </li>
        ))}
      </ul>
      <ShowMore state={paging} />
    </Section>
  );
}

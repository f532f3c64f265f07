import { useQuery } from '@tanstack/react-query';
import { queries } from '@/bridge/queries';
import { formatDateOrTime } from '@/lib/time';
import { useLanguage, useText } from '@/state/language';
import { numberOf, RecordLink } from '@/records/links';
import { Section } from '@/ui/page';
import classes from './work.module.css';

/** Lists the user's emergency changes that still need a post-implementation review. */
export function DueChangeReviews() {
  const t = useText();
  const language = useLanguage();
  const reviews = useQuery(queries.dueReviews()).data?.reviews ?? [];
  if (reviews.length === 0) return null;
  return (
    <Section title={t.changes.reviews}>
      <ul className={classes.lines}>
        {reviews.map(({ change, by }) => (
          <li key={change.id} className={classes.approval}>
            <span className="num muted">{numberOf(change)}</span>
            <RecordLink record={change} className={classes.decisionTitle ?? ''} />
            {by !== null && (
              <span className="muted">{t.changes.reviewBy({ date: formatDateOrTime(new Date(by), language) })}</span>
            )}
          </li>
        ))}
      </ul>
    </Section>
  );
}

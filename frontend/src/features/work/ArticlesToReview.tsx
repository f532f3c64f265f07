import { IconBook2 } from '@tabler/icons-react';
import { useQuery } from '@tanstack/react-query';
import { queries } from '@/bridge/queries';
import { storedDateToInstant } from '@/lib/dateOnly';
import { relativeDay } from '@/lib/time';
import { useNow } from '@/state/clock';
import { useLanguage, useText } from '@/state/language';
import { RecordLink } from '@/records/links';
import { Section } from '@/ui/page';
import classes from './work.module.css';

/** Lists the user's articles that are due for review or have unanswered feedback. */
export function ArticlesToReview() {
  const t = useText();
  const language = useLanguage();
  const now = useNow();
  const waiting = useQuery(queries.articlesToReview()).data ?? [];
  if (waiting.length === 0) return null;
  return (
    <Section title={t.knowledgeReview.yourArticles} hint={t.knowledgeReview.yourArticlesHint}>
      <ul className={classes.lines} aria-label={t.knowledgeReview.yourArticles}>
        {waiting.map(({ article, reviewOn, remarks }) => (
          <li key={article.id} className={classes.article}>
            <IconBook2 size={16} stroke={1.5} aria-hidden />
            <span className="num muted">{article.number ?? ''}</span>
            <RecordLink record={article} className={classes.decisionTitle ?? ''} />
            <span className="muted ellipsis">
              {remarks[0] !== undefined &&
                t.knowledgeReview.said({ text: remarks[0].text, others: remarks.length - 1 })}
            </span>
            <span className={classes.risk}>
              {reviewOn !== undefined &&
                t.knowledgeReview.due({ day: relativeDay(storedDateToInstant(new Date(reviewOn)), now, language) })}
            </span>
          </li>
        ))}
      </ul>
    </Section>
  );
}

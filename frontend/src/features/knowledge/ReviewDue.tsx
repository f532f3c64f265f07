import { Button } from '@mantine/core';
import type { ArticleView } from '@/bridge/api.gen';
import { useNow } from '@/state/clock';
import { useRecordEdits } from '@/state/edits';
import { useText } from '@/state/language';
import { useMay } from '@/state/metadata';
import { toast } from '@/state/toasts';
import { fieldNamed } from '@/records/page/RecordPage';
import classes from './knowledge.module.css';
import { nextReviewDate } from './reviews';

const intervalMonths = [3, 6, 12];

/** Tells editors that an article is due for review and lets them set the next review date with one click. */
export function ReviewDue({ article }: { article: ArticleView }) {
  const t = useText();
  const now = useNow();
  const canEdit = useMay('article.edit');
  const edits = useRecordEdits(article.id);
  const field = fieldNamed(article, 'review_on');
  if (!article.reviewDue || field === undefined || !canEdit) return null;
  const scheduleReview = (months: number) => {
    const value = nextReviewDate(months, now);
    void edits.save('edit', [{ op: 'set', field: 'review_on', value, seen: field.seen }]).then((stored) => {
      if (stored) toast({ tone: 'good', message: t.knowledgeReview.reviewed });
    });
  };
  return (
    <div role="status" className={classes.due}>
      <span>{t.knowledgeReview.reviewDue}</span>
      <span className={classes.dueWays}>
        {t.knowledgeReview.confirmAccurate}
        {intervalMonths.map((months) => (
          <Button
            key={months}
            size="compact-sm"
            variant="default"
            onClick={() => {
              scheduleReview(months);
            }}
          >
            {t.knowledgeReview.months({ count: months })}
          </Button>
        ))}
      </span>
    </div>
  );
}

import { Button } from '@mantine/core';
import { keepPreviousData, useQuery, useQueryClient } from '@tanstack/react-query';
import { api } from '@/bridge/api';
import type { FittingArticle, TicketView } from '@/bridge/api.gen';
import { keys } from '@/bridge/keys';
import { queries } from '@/bridge/queries';
import { useText } from '@/state/language';
import { toastError } from '@/state/toasts';
import { RecordLink } from '@/records/links';
import classes from './ticket.module.css';

interface FittingArticlesProps {
  ticket: TicketView;
  /** the words that they have to fit */
  about: string;
  /** the reply that they are offered for */
  written?: string;
  /** begins a reply with what an article says */
  answer: (text: string) => void;
}

/** Articles that may help with a ticket. One that is used is linked with it, so that its author sees how often it helps. */
export function FittingArticles({ ticket, about, written, answer }: FittingArticlesProps) {
  const t = useText();
  const client = useQueryClient();
  const atWork = ticket.status.phase === 'open' || ticket.status.phase === 'paused';
  const { data } = useQuery({
    ...queries.suggestedArticles(about),
    enabled: atWork && about !== '',
    placeholderData: keepPreviousData,
  });
  const articles = (data?.articles ?? []).filter((one) => written?.includes(one.text.trim()) !== true);
  if (!atWork || articles.length === 0) return null;
  const use = async ({ article, text }: FittingArticle) => {
    answer(text);
    try {
      await api.link(ticket.id, { as: 'explained_in', to: article.id });
      await client.invalidateQueries({ queryKey: keys.record(ticket.id) });
      await client.invalidateQueries({ queryKey: keys.listOf('article') });
    } catch (error) {
      toastError(error);
    }
  };
  return (
    <section
      aria-label={written === undefined ? t.ticket.articles : t.ticket.articlesForText}
      className={classes.articles}
    >
      <span className="muted">{t.ticket.articlesHint}</span>
      <ul>
        {articles.map((one) => (
          <li key={one.article.id}>
            <RecordLink record={one.article} className="ellipsis" />
            {one.helped > 0 && <span className="faint">{t.ticket.helped(one.helped)}</span>}
            <Button size="compact-xs" variant="default" onClick={() => void use(one)}>
              {t.ticket.answerWith}
            </Button>
          </li>
        ))}
      </ul>
    </section>
  );
}

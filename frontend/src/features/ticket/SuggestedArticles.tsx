import { Button } from '@mantine/core';
import { keepPreviousData, useQuery, useQueryClient } from '@tanstack/react-query';
import { api } from '@/bridge/api';
import type { SuggestedArticle, TicketView } from '@/bridge/api.gen';
import { keys } from '@/bridge/keys';
import { queries } from '@/bridge/queries';
import { useText } from '@/state/language';
import { toastError } from '@/state/toasts';
import { RecordLink } from '@/records/links';
import classes from './ticket.module.css';

interface SuggestedArticlesProps {
  ticket: TicketView;
  /** The text to find articles for. */
  searchText: string;
  /** The reply being written. Articles that it already contains are left out. */
  replyText?: string;
  /** Inserts an article's text into a reply. */
  insertReply: (text: string) => void;
}

/**
 * Suggests knowledge articles for an open ticket. Each has a button that inserts its text into a reply and links it to the ticket, so that
 * its author sees how often it helps.
 */
export function SuggestedArticles({ ticket, searchText, replyText, insertReply }: SuggestedArticlesProps) {
  const t = useText();
  const client = useQueryClient();
  const isOpen = ticket.status.phase === 'open' || ticket.status.phase === 'paused';
  const { data } = useQuery({
    ...queries.suggestedArticles(searchText),
    enabled: isOpen && searchText !== '',
    placeholderData: keepPreviousData,
  });
  const articles = (data?.articles ?? []).filter((suggestion) => replyText?.includes(suggestion.text.trim()) !== true);
  if (!isOpen || articles.length === 0) return null;
  const insertArticle = async ({ article, text }: SuggestedArticle) => {
    insertReply(text);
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
      aria-label={replyText === undefined ? t.ticket.articles : t.ticket.articlesForText}
      className={classes.articles}
    >
      <span className="muted">{t.ticket.articlesHint}</span>
      <ul>
        {articles.map((suggestion) => (
          <li key={suggestion.article.id}>
            <RecordLink record={suggestion.article} className="ellipsis" />
            {suggestion.helped > 0 && <span className="faint">{t.ticket.helped({ count: suggestion.helped })}</span>}
            <Button size="compact-xs" variant="default" onClick={() => void insertArticle(suggestion)}>
              {t.ticket.insertIntoReply}
            </Button>
          </li>
        ))}
      </ul>
    </section>
  );
}

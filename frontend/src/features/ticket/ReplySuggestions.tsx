import { useDebouncedValue } from '@mantine/hooks';
import type { KnownError, TicketView } from '@/bridge/api.gen';
import { KnownErrors } from '@/entities/problem/KnownErrors';
import { useLinking } from '@/records/page/Links';
import { InModule } from '@/records/InModule';
import { SuggestedArticles } from './SuggestedArticles';

const debounceMs = 150;
const maxCharacters = 200;
const maxWords = 16;

/** Returns the last words of a text in reverse order, because the search uses only the first few words of a query. */
const latestWords = (text: string): string =>
  text.slice(-maxCharacters).trim().split(/\s+/).reverse().slice(0, maxWords).join(' ');

interface ReplySuggestionsProps {
  ticket: TicketView;
  text: string;
  add: (more: string) => void;
}

/**
 * Suggests articles and, for an incident, known errors for the reply or note being typed, except those that it already contains. Using one
 * appends its text and links the ticket to the article or problem.
 */
export function ReplySuggestions({ ticket, text, add }: ReplySuggestionsProps) {
  const link = useLinking(ticket.id);
  const words = latestWords(text);
  const [debouncedWords] = useDebouncedValue(words, debounceMs);
  if (words === '' || text.startsWith('/')) return null;
  const linkToProblem = ({ problem }: KnownError) => void link({ as: 'caused_by', to: problem.id });
  return (
    <>
      <InModule name="knowledge">
        <SuggestedArticles ticket={ticket} searchText={debouncedWords} replyText={text} insertReply={add} />
      </InModule>
      {ticket.kind === 'incident' && (
        <KnownErrors
          text={words}
          replyText={text}
          service=""
          onChoose={linkToProblem}
          onUse={(known) => {
            add(known.text);
            linkToProblem(known);
          }}
        />
      )}
    </>
  );
}

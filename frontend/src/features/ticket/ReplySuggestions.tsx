import { useDebouncedValue } from '@mantine/hooks';
import type { KnownError, TicketView } from '@/bridge/api.gen';
import { KnownErrors } from '@/entities/problem/KnownErrors';
import { useLinking } from '@/records/page/Links';
import { FittingArticles } from './SuggestedArticles';

const settleMs = 150;
const lettersMax = 200;
const wordsMax = 16;

/** What somebody writes about now: the last words, the newest first, because only the first few are looked for. */
const latestWords = (text: string): string =>
  text.slice(-lettersMax).trim().split(/\s+/).reverse().slice(0, wordsMax).join(' ');

interface WritingHelpProps {
  ticket: TicketView;
  text: string;
  add: (more: string) => void;
}

/** Articles and known errors for what is typed in a reply or a note, but for those that it holds already. */
export function WritingHelp({ ticket, text, add }: WritingHelpProps) {
  const link = useLinking(ticket.id);
  const words = latestWords(text);
  const [settled] = useDebouncedValue(words, settleMs);
  if (words === '' || text.startsWith('/')) return null;
  const isIt = ({ problem }: KnownError) => void link({ as: 'caused_by', to: problem.id });
  return (
    <>
      <FittingArticles ticket={ticket} about={settled} written={text} answer={add} />
      {ticket.kind === 'incident' && (
        <KnownErrors
          text={words}
          written={text}
          service=""
          onChoose={isIt}
          onUse={(known) => {
            add(known.text);
            isIt(known);
          }}
        />
      )}
    </>
  );
}

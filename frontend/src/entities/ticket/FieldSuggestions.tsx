import { Button, UnstyledButton } from '@mantine/core';
import { useDebouncedValue, useDisclosure } from '@mantine/hooks';
import { IconChevronDown, IconChevronRight } from '@tabler/icons-react';
import { keepPreviousData, type QueryClient, queryOptions, useQuery } from '@tanstack/react-query';
import type { FieldSuggestion, TicketView } from '@/bridge/api.gen';
import { loaderOf } from '@/bridge/http';
import { keys } from '@/bridge/keys';
import { numberOf, RecordLink } from '@/records/links';
import { useText } from '@/state/language';
import { rawText } from '@/state/mutations';
import classes from './FieldSuggestions.module.css';

const suggestedFields: readonly string[] = ['category', 'service', 'team'] satisfies FieldSuggestion['field'][];
const minTextLength = 3;
/** The search uses only the first few dozen words. */
const maxTextLength = 1000;
const debounceMs = 250;

const searchText = (title: string, description: string) => `${title}\n${description}`.trim().slice(0, maxTextLength);

/** The suggestions for a text, which are enabled if it is long enough and one of the empty fields can be suggested. */
const suggestionsFor = (text: string, ticket: string, emptyFields: readonly { name: string }[]) =>
  queryOptions({
    queryKey: [...keys.tickets, 'suggestions', ticket, text],
    queryFn: loaderOf('/ticket-suggestions', { query: { text, except: ticket } }),
    enabled: text.length >= minTextLength && emptyFields.some(({ name }) => suggestedFields.includes(name)),
  });

/** Loads what `FieldSuggestions` will show for an existing ticket. */
export async function prefetchFieldSuggestions(client: QueryClient, ticket: TicketView): Promise<void> {
  const description = rawText(ticket.fields.find(({ name }) => name === 'description')?.value);
  const emptyFields = ticket.fields.filter(({ value }) => (value ?? '') === '');
  const query = suggestionsFor(searchText(ticket.title, description), ticket.id, emptyFields);
  if (query.enabled === true) await client.prefetchQuery(query);
}

interface FieldSuggestionsProps {
  title: string;
  description: string;
  /** the id of the ticket, if it exists already */
  ticket?: string;
  /** the fields that have no value yet, with their translated labels */
  emptyFields: readonly { name: string; label: string }[];
  onAccept: (accepted: readonly FieldSuggestion[]) => void;
}

/** Suggests a ticket's missing category, service and team from similar tickets. It renders nothing if those do not agree. */
export function FieldSuggestions({ title, description, ticket = '', emptyFields, onAccept }: FieldSuggestionsProps) {
  const t = useText();
  const [text] = useDebouncedValue(searchText(title, description), debounceMs);
  const query = suggestionsFor(text, ticket, emptyFields);
  const { data } = useQuery({ ...query, placeholderData: keepPreviousData });
  const offered = (data?.suggestions ?? []).flatMap((suggestion) =>
    emptyFields.filter(({ name }) => name === suggestion.field).map(({ label }) => ({ suggestion, label })),
  );
  if (query.enabled !== true || offered.length === 0) return null;
  return (
    <section className={classes.suggestions} aria-label={t.routing.suggestions}>
      <span className="muted">{t.routing.suggestions}</span>
      {offered.map(({ suggestion, label }) => (
        <SuggestionLine key={suggestion.field} suggestion={suggestion} label={label} onAccept={onAccept} />
      ))}
      {offered.length > 1 && (
        <Button
          size="compact-xs"
          variant="light"
          className={classes.all ?? ''}
          onClick={() => {
            onAccept(offered.map(({ suggestion }) => suggestion));
          }}
        >
          {t.routing.acceptAll}
        </Button>
      )}
    </section>
  );
}

interface SuggestionLineProps extends Pick<FieldSuggestionsProps, 'onAccept'> {
  suggestion: FieldSuggestion;
  label: string;
}

/** Shows one suggested value, how many similar tickets have it and, on request, which ones. */
function SuggestionLine({ suggestion, label, onAccept }: SuggestionLineProps) {
  const t = useText();
  const [expanded, { toggle: toggleExpanded }] = useDisclosure();
  const { field, display, agreeing, compared } = suggestion;
  const named = { field: label, value: field === 'category' ? t.term(display) : display };
  const Chevron = expanded ? IconChevronDown : IconChevronRight;
  return (
    <div className={classes.line}>
      <span className={classes.value}>{t.routing.suggestion(named)}</span>
      <Button
        size="compact-xs"
        variant="default"
        aria-label={t.routing.acceptValue(named)}
        onClick={() => {
          onAccept([suggestion]);
        }}
      >
        {t.routing.accept}
      </Button>
      <UnstyledButton className={`muted ${classes.reason ?? ''}`} aria-expanded={expanded} onClick={toggleExpanded}>
        <Chevron size={14} stroke={1.5} aria-hidden />
        {t.routing.agreement({ agreeing: String(agreeing.length), compared })}
      </UnstyledButton>
      {expanded && (
        <ul className={classes.tickets}>
          {agreeing.map((ticket) => (
            <li key={ticket.id}>
              <span className="num muted">{numberOf(ticket)}</span> <RecordLink record={ticket} />
            </li>
          ))}
        </ul>
      )}
    </div>
  );
}

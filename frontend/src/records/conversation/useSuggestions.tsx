import { type KeyboardEvent, type ReactNode, useState } from 'react';
import { useText } from '@/state/language';
import classes from './conversation.module.css';

export interface SuggestionList {
  /** the list to render below the text, or null if there are no suggestions */
  list: ReactNode;
  /** Handles the list's keys and returns whether it consumed the event. */
  onKey: (event: KeyboardEvent) => boolean;
}

export interface TextSuggestion {
  key: string;
  title: string;
  hint: string;
  choose: () => void;
}

/**
 * Returns an autocomplete list and a key handler for its text field, which reports whether it handled the key. A trigger can also be
 * literal text, as in "dir /a", so Enter and Tab insert only a suggestion that the user has moved to, unless the first is preselected.
 * Escape hides the list until the text changes. The list is null without suggestions.
 */
export function useSuggestions(
  text: string,
  label: string,
  suggestions: readonly TextSuggestion[],
  preselectsFirst = false,
): SuggestionList {
  const t = useText();
  const [marked, setMarked] = useState<{ text: string; key: string | undefined }>();
  if (marked !== undefined && marked.text !== text) setMarked(undefined);
  const [dismissedText, setDismissedText] = useState('');
  if (dismissedText === text || suggestions.length === 0) return { list: null, onKey: () => false };
  const active = Math.max(
    suggestions.findIndex(({ key }) => key === marked?.key),
    preselectsFirst ? 0 : -1,
  );
  const choose = (suggestion: TextSuggestion | undefined) => {
    if (suggestion === undefined) return;
    setMarked(undefined);
    suggestion.choose();
  };
  return {
    list: (
      <>
        <div className={classes.ready} role="listbox" aria-label={label}>
          {suggestions.map((suggestion, i) => (
            // The text field above handles the keyboard.
            // oxlint-disable-next-line jsx-a11y/click-events-have-key-events
            <div
              key={suggestion.key}
              role="option"
              tabIndex={-1}
              aria-selected={i === active}
              data-active={i === active}
              onMouseDown={(event) => {
                event.preventDefault();
              }}
              onClick={() => {
                choose(suggestion);
              }}
            >
              <b>{suggestion.title}</b>
              <span>{suggestion.hint}</span>
            </div>
          ))}
        </div>
        <span className={classes.composerHint}>{active < 0 ? t.ticket.suggestionKeys : t.ticket.suggestionChosen}</span>
      </>
    ),
    onKey: (event) => {
      if (event.ctrlKey || event.metaKey || event.shiftKey || event.altKey) return false;
      if (event.key === 'Escape') setDismissedText(text);
      else if (event.key === 'ArrowDown') setMarked({ text, key: suggestions[(active + 1) % suggestions.length]?.key });
      else if (active < 0) return false;
      else if (event.key === 'ArrowUp') setMarked({ text, key: suggestions.at(active - 1)?.key });
      else if (event.key === 'Enter' || event.key === 'Tab') choose(suggestions[active]);
      else return false;
      event.preventDefault();
      return true;
    },
  };
}

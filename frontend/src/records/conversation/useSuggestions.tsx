import { type KeyboardEvent, type ReactNode, useState } from 'react';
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
 * Returns an autocomplete list and a key handler for its text field, which reports whether it handled the key. The arrow keys move, Enter
 * or Tab chooses, and Escape hides the list until the text changes. The list is null without suggestions.
 */
export function useSuggestions(text: string, label: string, suggestions: readonly TextSuggestion[]): SuggestionList {
  const [index, setIndex] = useState(0);
  const [dismissedText, setDismissedText] = useState('');
  if (dismissedText === text || suggestions.length === 0) return { list: null, onKey: () => false };
  const active = Math.min(index, suggestions.length - 1);
  const choose = (suggestion: TextSuggestion | undefined) => {
    if (suggestion === undefined) return;
    setIndex(0);
    suggestion.choose();
  };
  return {
    list: (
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
    ),
    onKey: (event) => {
      const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
      if (step !== undefined) setIndex((active + step + suggestions.length) % suggestions.length);
      else if ((event.key === 'Enter' && !event.ctrlKey && !event.metaKey) || event.key === 'Tab')
        choose(suggestions[active]);
      else if (event.key === 'Escape') setDismissedText(text);
      else return false;
      event.preventDefault();
      return true;
    },
  };
}

import { type KeyboardEvent, type ReactNode, useState } from 'react';
import classes from './conversation.module.css';

export interface Offer {
  /** the list to show below the text; null where nothing is offered */
  list: ReactNode;
  /** Takes the keys of the list; gives whether one was meant for it. */
  onKey: (event: KeyboardEvent) => boolean;
}

export interface Offered {
  key: string;
  title: string;
  hint: string;
  choose: () => void;
}

/** What can be put into a text while one writes it, chosen by the keys of the text. Escape shuts it until the text changes. */
export function useOffer(text: string, label: string, offered: readonly Offered[]): Offer {
  const [place, setPlace] = useState(0);
  const [shut, setShut] = useState('');
  if (shut === text || offered.length === 0) return { list: null, onKey: () => false };
  const active = Math.min(place, offered.length - 1);
  const choose = (one: Offered | undefined) => {
    if (one === undefined) return;
    setPlace(0);
    one.choose();
  };
  return {
    list: (
      <div className={classes.ready} role="listbox" aria-label={label}>
        {offered.map((one, i) => (
          // The keys of the text above move through the options.
          // eslint-disable-next-line jsx-a11y/click-events-have-key-events
          <div
            key={one.key}
            role="option"
            tabIndex={-1}
            aria-selected={i === active}
            data-active={i === active}
            onMouseDown={(event) => {
              event.preventDefault();
            }}
            onClick={() => {
              choose(one);
            }}
          >
            <b>{one.title}</b>
            <span>{one.hint}</span>
          </div>
        ))}
      </div>
    ),
    onKey: (event) => {
      const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
      if (step !== undefined) setPlace((active + step + offered.length) % offered.length);
      else if ((event.key === 'Enter' && !event.ctrlKey && !event.metaKey) || event.key === 'Tab')
        choose(offered[active]);
      else if (event.key === 'Escape') setShut(text);
      else return false;
      event.preventDefault();
      return true;
    },
  };
}

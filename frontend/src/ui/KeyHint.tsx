import { Kbd } from '@mantine/core';
import classes from './KeyHint.module.css';

/** Shows a button's shortcut. The style sheet draws the letter, so that it is not taken for a part of the button's label. */
export function KeyHint({ letter }: { letter: string }) {
  return <Kbd className={classes.hint ?? ''} data-letter={letter.toUpperCase()} aria-hidden />;
}

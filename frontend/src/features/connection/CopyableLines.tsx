import { Fragment } from 'react';
import { CopyTextButton } from '@/ui/CopyTextButton';
import classes from './setup.module.css';

/** Shows each line of a text as a block of its own, which wraps only between words, and a button that copies them all. */
export function CopyableLines({ text }: { text: string }) {
  return (
    <div className={classes.commands}>
      {text.split('\n').map((line) => (
        <code key={line}>
          {line.split(' ').map((word, i) => (
            <Fragment key={`${word} ${String(i)}`}>
              {i > 0 && ' '}
              <span>{word}</span>
            </Fragment>
          ))}
        </code>
      ))}
      <CopyTextButton size="compact-xs" value={text} />
    </div>
  );
}

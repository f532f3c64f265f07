import { Button, CopyButton } from '@mantine/core';
import { Fragment } from 'react';
import { useText } from '@/state/language';
import classes from './setup.module.css';

/** Shows each line of a text as a block of its own, which wraps only between words, and a button that copies them all. */
export function CopyableLines({ text }: { text: string }) {
  const t = useText();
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
      <CopyButton value={text}>
        {({ copied, copy }) => (
          <Button size="compact-xs" variant="default" onClick={copy}>
            {copied ? t.common.copied : t.common.copy}
          </Button>
        )}
      </CopyButton>
    </div>
  );
}

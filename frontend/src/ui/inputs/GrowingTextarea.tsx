import type { ComponentProps } from 'react';
import classes from './GrowingTextarea.module.css';

/**
 * A text area that grows from two to ten lines with its text. An invisible copy of the text sets its height. Mantine's `autosize` measures
 * the text instead, which makes the browser lay out the page again after every render and key.
 */
export function GrowingTextarea(props: ComponentProps<'textarea'> & { value: string }) {
  return (
    <div className={classes.box} data-text={props.value}>
      <textarea rows={2} {...props} />
    </div>
  );
}

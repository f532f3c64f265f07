// A screen has dozens of these small buttons. Each is a single element, because Mantine's take four components each to render.
import type { ComponentProps } from 'react';
import classes from './buttons.module.css';

interface IconButtonProps extends ComponentProps<'button'> {
  'aria-label': string;
  /** the width and height in pixels */
  size?: number;
  withBorder?: boolean;
}

/** The class that makes a link look like an `IconButton`. */
export const iconButtonClass = classes.icon ?? '';

/** A square button that shows only an icon. With `aria-pressed` it is a toggle. */
export function IconButton({ size, withBorder, className = '', style, ...props }: IconButtonProps) {
  return (
    <button
      type="button"
      className={`${iconButtonClass} ${className}`}
      style={size === undefined ? style : { width: size, height: size, ...style }}
      data-border={withBorder}
      {...props}
    />
  );
}

interface TextButtonProps extends ComponentProps<'button'> {
  /** uses the colour of text instead of the accent */
  neutral?: boolean;
}

/** A small button without a border, for a minor action beside a value or a heading. */
export function TextButton({ neutral, className = '', ...props }: TextButtonProps) {
  return <button type="button" className={`${classes.text ?? ''} ${className}`} data-neutral={neutral} {...props} />;
}

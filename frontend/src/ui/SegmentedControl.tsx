import { type CSSProperties, type ReactNode, useId, useRef } from 'react';
import classes from './SegmentedControl.module.css';

interface SegmentedControlProps<Value extends string> {
  'aria-label': string;
  data: readonly { value: Value; label: ReactNode }[];
  value: Value;
  onChange: (value: Value) => void;
  /** is called instead of `onChange` when an arrow key moves the selection */
  onArrowKey?: (value: Value) => void;
  /** focuses the selected choice on mounting */
  takesFocus?: boolean;
  size?: 'xs' | 'sm';
  style?: CSSProperties;
}

/** A row of radio buttons for a few short choices. Unlike Mantine's, it does not measure itself and render again as a screen opens. */
export function SegmentedControl<Value extends string>({
  data,
  value,
  onChange,
  onArrowKey = onChange,
  takesFocus = false,
  size = 'sm',
  ...props
}: SegmentedControlProps<Value>) {
  const name = useId();
  const isByKey = useRef(false);
  return (
    <div
      role="radiogroup"
      className={classes.group}
      data-size={size}
      onKeyDownCapture={() => {
        isByKey.current = true;
      }}
      onPointerDownCapture={() => {
        isByKey.current = false;
      }}
      {...props}
    >
      {data.map((choice) => (
        <label key={choice.value} className={classes.choice}>
          <input
            type="radio"
            name={name}
            autoFocus={takesFocus && choice.value === value}
            value={choice.value}
            checked={choice.value === value}
            onChange={() => {
              (isByKey.current ? onArrowKey : onChange)(choice.value);
            }}
          />
          <span>{choice.label}</span>
        </label>
      ))}
    </div>
  );
}

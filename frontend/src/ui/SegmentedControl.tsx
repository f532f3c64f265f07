import { type CSSProperties, type ReactNode, useId } from 'react';
import classes from './SegmentedControl.module.css';

interface SegmentedControlProps<Value extends string> {
  'aria-label': string;
  data: readonly { value: Value; label: ReactNode }[];
  value: Value;
  onChange: (value: Value) => void;
  size?: 'xs' | 'sm';
  style?: CSSProperties;
}

/** A row of radio buttons for a few short choices. Unlike Mantine's, it does not measure itself and render again as a screen opens. */
export function SegmentedControl<Value extends string>({
  data,
  value,
  onChange,
  size = 'sm',
  ...props
}: SegmentedControlProps<Value>) {
  const name = useId();
  return (
    <div role="radiogroup" className={classes.group} data-size={size} {...props}>
      {data.map((choice) => (
        <label key={choice.value} className={classes.choice}>
          <input
            type="radio"
            name={name}
            value={choice.value}
            checked={choice.value === value}
            onChange={() => {
              onChange(choice.value);
            }}
          />
          <span>{choice.label}</span>
        </label>
      ))}
    </div>
  );
}

import { IconAlertTriangle } from '@tabler/icons-react';
import classes from './exchange.module.css';

/** Says why the user should look at a part of the mapping. */
export function Doubt({ reason }: { reason: string }) {
  return (
    <span className={classes.doubt}>
      <IconAlertTriangle size={14} stroke={2} aria-hidden />
      {reason}
    </span>
  );
}

/** Keeps the controls of a row aligned, whichever of them have a doubt. */
export const describedBelow: ('label' | 'input' | 'description' | 'error')[] = [
  'label',
  'input',
  'description',
  'error',
];

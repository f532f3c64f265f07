import type { Described } from '@/bridge/described';
import classes from '@/ui/area.module.css';

/** A person with the number to call. */
export function Reached({ reach }: { reach: Described<'Reach'> | undefined }) {
  if (reach === undefined) return null;
  return (
    <>
      {reach.person.title} <span className={`num ${classes.phone ?? ''}`}>{reach.phone}</span>{' '}
    </>
  );
}

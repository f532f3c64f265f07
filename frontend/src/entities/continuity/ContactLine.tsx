import type { EmergencyContact } from '@/bridge/api.gen';
import classes from '@/ui/area.module.css';

/** Shows a person's name and phone number. */
export function ContactLine({ reach }: { reach: EmergencyContact | undefined }) {
  if (reach === undefined) return null;
  return (
    <>
      {reach.person.title} <span className={`num ${classes.phone ?? ''}`}>{reach.phone}</span>{' '}
    </>
  );
}

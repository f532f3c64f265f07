import type { EmergencyContact } from '@/bridge/api.gen';
import classes from '@/ui/area.module.css';

/** Shows a person's name and phone number. */
export function ContactLine({ contact }: { contact: EmergencyContact | undefined }) {
  if (contact === undefined) return null;
  return (
    <>
      {contact.person.title} <span className={`num ${classes.phone ?? ''}`}>{contact.phone}</span>{' '}
    </>
  );
}

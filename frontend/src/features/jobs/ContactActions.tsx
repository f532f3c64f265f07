import { Button } from '@mantine/core';
import { IconMapPin, IconPhone } from '@tabler/icons-react';
import type { JobView } from '@/bridge/api.gen';
import { phoneLink } from '@/lib/phoneNumbers';
import { followExternalLink } from '@/records/externalLinks';
import { useText } from '@/state/language';
import classes from './jobs.module.css';

const mapSearchUrl = 'https://www.openstreetmap.org/search?query=';

/** Formats a job's location and address on one line. */
export const formatLocation = ({ place, address }: Pick<JobView, 'place' | 'address'>): string =>
  [place, address.replace(/\s*\n\s*/g, ', ')].filter(Boolean).join(' · ');

/** Buttons that call the job's contact and show its address on a map. */
export function ContactActions({ job, short = false }: { job: JobView; /** Shows only the icons. */ short?: boolean }) {
  const t = useText();
  const { contact, address } = job;
  const phone = contact?.phone ?? '';
  const actions = [
    ...(phone === ''
      ? []
      : [
          {
            href: phoneLink(phone),
            label: t.visits.call({ name: contact?.name ?? '' }),
            words: phone,
            icon: IconPhone,
          },
        ]),
    ...(address === ''
      ? []
      : [
          {
            href: mapSearchUrl + encodeURIComponent(address.replace(/\s*\n\s*/g, ', ')),
            label: t.visits.map({ address: address.replace(/\s*\n\s*/g, ', ') }),
            words: address.replace(/\s*\n\s*/g, ', '),
            icon: IconMapPin,
          },
        ]),
  ];
  return actions.map(({ href, label, words, icon: Picture }) => (
    <Button
      key={href}
      component="a"
      href={href}
      {...(href.startsWith('tel:') ? {} : { target: '_blank', rel: 'noreferrer' })}
      variant="default"
      className={(short ? classes.sign : classes.way) ?? ''}
      aria-label={label}
      onClick={followExternalLink}
      {...(short ? {} : { justify: 'flex-start', leftSection: <Picture size={20} stroke={1.5} aria-hidden /> })}
    >
      {short ? <Picture size={20} stroke={1.5} aria-hidden /> : words}
    </Button>
  ));
}

import { Button } from '@mantine/core';
import { IconMapPin, IconPhone } from '@tabler/icons-react';
import type { JobView } from '@/bridge/api.gen';
import { phoneLink } from '@/lib/phoneNumbers';
import { followExternalLink } from '@/records/externalLinks';
import { formatAddress, mapLink } from '@/records/visits/location';
import { useText } from '@/state/language';
import classes from './jobs.module.css';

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
            href: mapLink(address),
            label: t.visits.map({ address: formatAddress(address) }),
            words: formatAddress(address),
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
      aria-label={short || label.includes(words) ? label : `${label}: ${words}`}
      onClick={followExternalLink}
      {...(short ? {} : { justify: 'flex-start', leftSection: <Picture size={20} stroke={1.5} aria-hidden /> })}
    >
      {short ? <Picture size={20} stroke={1.5} aria-hidden /> : words}
    </Button>
  ));
}

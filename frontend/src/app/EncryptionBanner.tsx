import { CloseButton } from '@mantine/core';
import { IconLockOpen } from '@tabler/icons-react';
import { useQuery } from '@tanstack/react-query';
import { Link, useLocation } from '@tanstack/react-router';
import { useState } from 'react';
import { queries } from '@/bridge/queries';
import { useText } from '@/state/language';
import classes from './frame.module.css';

/** Says on the start screen that the data on this computer is not encrypted. A dismissed notice returns at the next start. */
export function EncryptionBanner() {
  const t = useText();
  const isUnencrypted = useQuery(queries.setup()).data?.unencrypted === true;
  const [dismissed, setDismissed] = useState(false);
  const isOnStartScreen = useLocation({ select: (location) => location.pathname === '/my-work' });
  if (!isUnencrypted || dismissed || !isOnStartScreen) return null;
  return (
    <section className={classes.outage} data-calm aria-label={t.encryption.title}>
      <IconLockOpen size={16} stroke={1.5} aria-hidden />
      <span>{t.encryption.off}</span>
      <Link to="/settings">{t.encryption.encrypt}</Link>
      <CloseButton
        size={24}
        aria-label={t.encryption.dismiss}
        onClick={() => {
          setDismissed(true);
        }}
      />
    </section>
  );
}

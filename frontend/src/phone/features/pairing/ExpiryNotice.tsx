import { Button } from '@mantine/core';
import { Link } from 'wouter';
import { daysBetween, formatDateTime, parseInstant } from '@/lib/time';
import { useNow } from '@/state/clock';
import { useLanguage, useText } from '@/state/language';
import { useDataset } from '../../datasets';
import { Notice } from '../../ui/layout';

/** Long enough to span a weekend on call. */
const warningDays = 3;

/** Warns before the session ends, because pairing again needs a desktop. */
export function ExpiryNotice() {
  const t = useText();
  const language = useLanguage();
  const now = useNow();
  const expires = parseInstant(useDataset('pairing')?.expires);
  if (expires === null || expires <= now || daysBetween(now, expires) > warningDays) return null;
  return (
    <Notice tone="risk">
      <p>{t.phonePairing.validUntil({ time: formatDateTime(expires, language) })}</p>
      <Button variant="default" component={Link} href="/pair">
        {t.phone.pairAgain}
      </Button>
    </Notice>
  );
}

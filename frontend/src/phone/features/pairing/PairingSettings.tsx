import { Button } from '@mantine/core';
import { useState } from 'react';
import { Link } from 'wouter';
import { formatDateTime, parseInstant } from '@/lib/time';
import { useLanguage, useText } from '@/state/language';
import { stored } from '../../database';
import { useDataset, useSession } from '../../datasets';
import { drafts } from '../../drafts';
import { Buttons, Section } from '../../ui/layout';
import { Failure } from './notices';
import { unpair } from './pairing';

/** Says who is signed in and for how long, and offers to renew or end the pairing. */
export function PairingSettings() {
  const t = useText();
  const language = useLanguage();
  const session = useSession();
  const expires = parseInstant(useDataset('pairing')?.expires);
  const [error, setError] = useState<unknown>();
  const [isBusy, setBusy] = useState(false);
  const askAndUnpair = () => {
    const count = stored.get().actions.filter(({ state }) => state !== 'committed').length + drafts.get().length;
    if (!confirm(count === 0 ? t.phonePairing.unpairQuestion : t.phonePairing.unpairUnsent({ count }))) return;
    setError(undefined);
    setBusy(true);
    void unpair()
      .catch(setError)
      .finally(() => setBusy(false));
  };
  return (
    <Section title={t.phonePairing.thisPhone}>
      <p>{t.phonePairing.signedInAs({ person: session?.person.name ?? '' })}</p>
      {expires !== null && (
        <p className="muted">{t.phonePairing.validUntil({ time: formatDateTime(expires, language) })}</p>
      )}
      <Failure error={error} />
      <Buttons>
        <Button variant="default" component={Link} href="/pair">
          {t.phone.pairAgain}
        </Button>
        <Button variant="default" disabled={isBusy} onClick={askAndUnpair}>
          {t.phonePairing.unpair}
        </Button>
      </Buttons>
    </Section>
  );
}

import { Button, Stack, TextInput } from '@mantine/core';
import { useEffect, useState } from 'react';
import { Link, Redirect, useParams } from 'wouter';
import type { PairingState } from '@/bridge/phonePairing';
import { useStore } from '@/lib/store';
import { useText } from '@/state/language';
import { useDataset, useSession } from '../../datasets';
import { connection } from '../../sync';
import { Screen } from '../../ui/Screen';
import { Failure, InstallFirst } from './notices';
import { finishPairing, startPairing } from './pairing';

/** Says whom a pairing link is for, and uses it only after a tap, because QR readers and chat apps open links for a preview. */
export function ConfirmScreen() {
  const t = useText();
  const { token = '' } = useParams();
  const hasSession = useSession() !== undefined;
  const hasTriedSync = useStore(connection).state !== 'unknown';
  const earlierName = useDataset('pairing')?.name;
  const [name, setName] = useState(earlierName ?? /iPhone|iPad|Android/.exec(navigator.userAgent)?.[0] ?? '');
  const [state, setState] = useState<PairingState>();
  const [error, setError] = useState<unknown>();
  const [isBusy, setBusy] = useState(false);
  useEffect(() => {
    startPairing(token).then(setState, setError);
  }, [token]);
  // If only the response was lost, the next sync gets a session, and the link turns out to be used by this phone.
  const mayBePaired = hasSession && error !== undefined;
  useEffect(() => {
    if (mayBePaired) startPairing(token).then(setState, setError);
  }, [token, mayBePaired]);
  const follow = (step: Promise<PairingState>) => {
    setError(undefined);
    setBusy(true);
    void step.then(setState, setError).finally(() => setBusy(false));
  };
  if (state?.paired === true && hasSession) return <Redirect to="/" replace />;
  const firstSyncFailed = state?.paired === true && hasTriedSync;
  return (
    <Screen title={t.phonePairing.title} back="/pair">
      <InstallFirst />
      <Failure error={error} />
      {firstSyncFailed && <p>{t.phonePairing.firstSyncFailed}</p>}
      {state?.person !== undefined ? (
        <form
          onSubmit={(event) => {
            event.preventDefault();
            follow(finishPairing(token, name));
          }}
        >
          <Stack gap="sm">
            <p>{t.phonePairing.signsInAs({ person: state.person })}</p>
            {hasSession && <p>{t.phonePairing.workIsKept}</p>}
            <TextInput
              label={t.phonePairing.name}
              required
              maxLength={100}
              value={name}
              onChange={(event) => setName(event.currentTarget.value)}
            />
            <Button type="submit" disabled={isBusy}>
              {t.phonePairing.pair}
            </Button>
          </Stack>
        </form>
      ) : error !== undefined || firstSyncFailed ? (
        <Button onClick={() => follow(startPairing(token))}>{t.common.retry}</Button>
      ) : (
        <p role="status">{t.common.loading}</p>
      )}
      {error !== undefined && (
        <Button variant="default" component={Link} href="/pair">
          {t.phonePairing.otherCode}
        </Button>
      )}
    </Screen>
  );
}

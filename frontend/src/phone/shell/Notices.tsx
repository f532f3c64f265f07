import { Button } from '@mantine/core';
import { Link } from 'wouter';
import { useStore } from '@/lib/store';
import { useText } from '@/state/language';
import { writeFailed } from '../database';
import { connection } from '../sync';
import { Notice } from '../ui/layout';
import { isPersistent, offlineStart, requestPersistence, update } from './installation';
import classes from './shell.module.css';

/** Says that something could not be saved, wherever the page is scrolled to. */
export function WriteFailure() {
  const t = useText();
  if (!useStore(writeFailed)) return null;
  return (
    <div className={classes.writeFailed}>
      <Notice tone="bad">
        <p>{t.phone.writeFailed}</p>
        <Button variant="default" onClick={() => writeFailed.set(false)}>
          {t.common.close}
        </Button>
      </Notice>
    </div>
  );
}

/** Says why a phone that reaches the node does not sync. */
export function ConnectionNotices() {
  const t = useText();
  const { state, reason = '' } = useStore(connection);
  if (state === 'failed') return <Notice tone="risk">{t.phone.syncFailed({ reason })}</Notice>;
  if (state !== 'signedOut') return null;
  return (
    <Notice tone="risk">
      <p>{t.phone.sessionExpired}</p>
      <Button component={Link} href="/pair">
        {t.phone.pairAgain}
      </Button>
    </Notice>
  );
}

/** Offers a downloaded update, and warns if the browser does not keep the app or its data. */
export function InstallationNotices() {
  const t = useText();
  const available = useStore(update);
  const cannotStartOffline = useStore(offlineStart) === 'failed';
  const mayLoseData = useStore(isPersistent) === false;
  return (
    <>
      {available !== undefined && (
        <Notice tone="busy">
          <p>{t.phone.updateReady}</p>
          <Button onClick={() => void available.apply()}>{t.phone.update}</Button>
        </Notice>
      )}
      {cannotStartOffline && <Notice tone="risk">{t.phone.offlineStart.failed}</Notice>}
      {mayLoseData && (
        <Notice tone="risk">
          <details>
            <summary>{t.phone.notPersistent}</summary>
            <p>{t.phone.notPersistentHint}</p>
            <Button mt="xs" variant="default" onClick={() => void requestPersistence()}>
              {t.phone.requestPersistence}
            </Button>
          </details>
        </Notice>
      )}
    </>
  );
}

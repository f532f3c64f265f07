import { useState } from 'react';
import { useText } from '@/state/language';
import { useSession } from '../../datasets';
import { useActionFile } from '../../outbox';
import { UnsentBadge } from '../../ui/layout';
import classes from './jobs.module.css';

/** Shows a picture that a tap enlarges, or else its name. One that could not be loaded is tried again after the next sync. */
export function Picture({ source, name }: { source: string | undefined; name: string }) {
  const t = useText();
  const syncedAt = useSession()?.syncedAt ?? '';
  const [failedAt, setFailedAt] = useState<string>();
  const [isLarge, setLarge] = useState(false);
  if (source === undefined || failedAt === syncedAt) return <p>{t.phoneJobs.noPreview({ name })}</p>;
  return (
    <button type="button" className={classes.picture} aria-expanded={isLarge} onClick={() => setLarge(!isLarge)}>
      <img src={source} alt={name} onError={() => setFailedAt(syncedAt)} />
    </button>
  );
}

/** Shows the file of an action that is still in the outbox. */
export function UnsentPicture({ action, name }: { action: string; name: string }) {
  const source = useActionFile(action);
  return (
    <>
      {source !== undefined && <Picture source={source} name={name} />}
      <UnsentBadge />
    </>
  );
}

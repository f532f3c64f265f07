import { Tooltip } from '@mantine/core';
import { inBrowserSession } from '@/lib/browserSession';
import { useText } from '@/state/language';
import classes from './PendingDot.module.css';

/** The hollow dot that marks data saved on this device but not yet committed. */
export function PendingDot() {
  const t = useText();
  return (
    <Tooltip label={inBrowserSession() ? t.browserAccess.pendingHint : t.common.pendingHint} multiline w={240}>
      <span className={classes.dot} role="img" aria-label={t.common.pending} />
    </Tooltip>
  );
}

import { IconPlugConnectedX } from '@tabler/icons-react';
import { useQuery } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import { queries } from '@/bridge/queries';
import { inBrowserSession } from '@/lib/browserSession';
import { errorMessage } from '@/lib/i18n';
import { useText } from '@/state/language';
import { useOutageSentence } from '@/state/outage';
import classes from './frame.module.css';

/** How many reachable devices the banner names. The outage page lists them all. */
const maxNames = 5;

/**
 * Says on every screen since when this device has had no working leader, which devices are reachable and how many
 * edits are not synced. A device that is revoked, inactive or removed from the cluster is told that instead. The banner
 * cannot be dismissed, and stays while other laptops are reachable. A drill has a banner of its own.
 */
export function OutageBanner() {
  const t = useText();
  const { data } = useQuery(queries.sync());
  const outage = useOutageSentence();
  if (data === undefined || outage === undefined || data.outage?.cause === 'drill') return null;
  const names = (data.peers ?? []).filter((peer) => peer.connected).map((peer) => peer.name);
  const shownNames = names.length > maxNames ? [...names.slice(0, maxNames), '…'] : names;
  const sentences = [
    outage,
    names.length === 0 ? t.frame.outage.nobody : t.frame.outage.reachable({ names: shownNames.join(', ') }),
    ...(data.waiting > 0 ? [t.frame.outage.waiting({ count: data.waiting })] : []),
    t.frame.outage.undecided,
  ];
  if (inBrowserSession())
    return (
      <section className={classes.outage} aria-label={t.frame.chip.notCommitting}>
        <IconPlugConnectedX size={16} stroke={1.5} aria-hidden />
        <span>
          {t.browserAccess.nodeCutOff} {t.frame.outage.undecided}
        </span>
      </section>
    );
  const isExcluded = data.shutOut === true || data.inactive === true || data.leftBehind === true;
  return (
    <section className={classes.outage} aria-label={t.frame.outage.title}>
      <IconPlugConnectedX size={16} stroke={1.5} aria-hidden />
      <span>{isExcluded ? errorMessage(t, data.state, data.sentence) : sentences.join(' ')}</span>
      <Link to="/continuity/cut-off">{t.offline.whatNow}</Link>
      <Link to="/sync">{t.frame.outage.more}</Link>
    </section>
  );
}

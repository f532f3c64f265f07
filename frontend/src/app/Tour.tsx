import { Button } from '@mantine/core';
import { useNavigate } from '@tanstack/react-router';
import { useEffect } from 'react';
import { inBrowserSession } from '@/lib/browserSession';
import type { Message } from '@/lib/i18n';
import { useStore } from '@/lib/store';
import { useText } from '@/state/language';
import { tourStep } from '@/state/tour';
import { useIsOffered } from '@/records/useIsOffered';
import type { ModuleKey } from '@/state/modules';
import classes from './frame.module.css';

const allStops: readonly { to: string; module?: ModuleKey; text: Message }[] = [
  {
    to: '/my-work',
    text: (t) => t.tour.myWork,
  },
  {
    to: '/tickets',
    text: (t) => t.tour.tickets,
  },
  {
    to: '/problems',
    module: 'problems',
    text: (t) => t.tour.problems,
  },
  {
    to: '/changes',
    module: 'changes',
    text: (t) => t.tour.changes,
  },
  {
    to: '/assets',
    module: 'assets',
    text: (t) => t.tour.assets,
  },
  {
    to: '/continuity',
    module: 'continuity',
    text: (t) => t.tour.continuity,
  },
  {
    to: '/figures',
    text: (t) => t.tour.reports,
  },
  {
    to: '/sync',
    text: (t) => (inBrowserSession() ? t.browserAccess.tourEnd : t.tour.sync),
  },
];

/**
 * A guided tour that navigates to each main screen in turn, with buttons to go back, continue and end it. It is a banner that covers
 * nothing, so that users can try what it describes. It renders nothing until `tourStep` is set.
 */
export function Tour() {
  const t = useText();
  const navigate = useNavigate();
  const at = useStore(tourStep) ?? -1;
  const stops = allStops.filter(useIsOffered());
  const stop = stops[at];
  useEffect(() => {
    if (stop !== undefined) void navigate({ to: stop.to });
  }, [navigate, stop]);
  if (stop === undefined) return null;
  const goTo = (next: number | null) => () => {
    tourStep.set(next);
  };
  const last = at === stops.length - 1;
  return (
    <section className={classes.tour} aria-label={t.help.tour}>
      <p aria-live="polite">
        <b>{t.help.stop({ step: at + 1, total: stops.length })}:</b> {stop.text(t)}
      </p>
      {!last && (
        <Button variant="subtle" color="gray" onClick={goTo(null)}>
          {t.help.endTour}
        </Button>
      )}
      <Button variant="default" disabled={at === 0} onClick={goTo(at - 1)}>
        {t.common.back}
      </Button>
      <Button autoFocus onClick={goTo(last ? null : at + 1)}>
        {last ? t.help.endTour : t.help.next}
      </Button>
    </section>
  );
}

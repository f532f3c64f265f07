import { Button } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import { useEffect } from 'react';
import { queries } from '@/bridge/queries';
import { inBrowserSession } from '@/lib/browserSession';
import { useStore } from '@/lib/store';
import { useText } from '@/state/language';
import { toast } from '@/state/toasts';
import { tourStep } from '@/state/tour';
import { ChecklistProgress } from './ChecklistProgress';
import { type Choices, useChoices } from './choices';
import classes from './reminder.module.css';
import { isNewSite } from './steps';
import { useOwnSite, useSiteFacts } from './useSiteFacts';

interface ChoiceProps {
  choices: Choices;
  choose: (part: Partial<Choices>) => void;
}

/** Leads the administrator of a new site to the setup checklist. For anybody else, during the tour and once dismissed, it loads nothing. */
export function ChecklistReminder() {
  const isAdministrator = useQuery(queries.me()).data?.may['config.publish'] === true;
  const isTouring = useStore(tourStep) !== null;
  const [choices, choose] = useChoices();
  if (!isAdministrator || isTouring || inBrowserSession() || choices.reminder === 'hidden') return null;
  return choices.reminder === 'unknown' ? (
    <FirstLook choose={choose} />
  ) : (
    <Reminder choices={choices} choose={choose} />
  );
}

/** Decides once whether the site is new, so that an import during the setup does not hide the reminder. */
function FirstLook({ choose }: Pick<ChoiceProps, 'choose'>) {
  const site = useOwnSite().data;
  const oldest = useQuery(queries.ticketPage({ view: 'all', sort: 'createdAt' }, 0, 1)).data;
  useEffect(() => {
    if (site === undefined || site === null || oldest === undefined) return;
    choose({ reminder: isNewSite(site.createdAt, oldest.rows[0]?.createdAt, Date.now()) ? 'shown' : 'hidden' });
  }, [site, oldest, choose]);
  return null;
}

/** Shows the progress, with a link to the checklist and a button that dismisses it. */
function Reminder({ choices, choose }: ChoiceProps) {
  const t = useText();
  const { facts } = useSiteFacts();
  return (
    <section className={classes.reminder} aria-label={t.checklist.reminder}>
      <div className={classes.text}>
        <h2>{t.checklist.reminder}</h2>
        {facts !== undefined && <ChecklistProgress facts={facts} choices={choices} />}
      </div>
      <Button renderRoot={(props) => <Link to="/setup-checklist" {...props} />}>{t.checklist.open}</Button>
      <Button
        variant="subtle"
        color="gray"
        onClick={() => {
          choose({ reminder: 'hidden' });
          toast({ tone: 'good', message: t.checklist.dismissed });
        }}
      >
        {t.checklist.dismiss}
      </Button>
    </section>
  );
}

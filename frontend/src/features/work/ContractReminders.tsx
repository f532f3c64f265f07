import { Button } from '@mantine/core';
import { IconFileText } from '@tabler/icons-react';
import { useQuery, useQueryClient } from '@tanstack/react-query';
import { api } from '@/bridge/api';
import { queries } from '@/bridge/queries';
import { formatIsoDay } from '@/lib/time';
import { siteZone } from '@/lib/zone';
import { updateCachedRecord } from '@/state/edits';
import { useLanguage, useText } from '@/state/language';
import { toastError } from '@/state/toasts';
import { RecordLink } from '@/records/links';
import { Section } from '@/ui/page';
import classes from './work.module.css';

/** Lists the user's contracts whose notice deadline is near or has passed, each with a button that snoozes its reminder. */
export function ContractReminders() {
  const t = useText();
  const language = useLanguage();
  const client = useQueryClient();
  const reminders = useQuery(queries.contractReminders()).data ?? [];
  if (reminders.length === 0) return null;
  const snooze = (id: string) => {
    api.acknowledgeReminder(id, siteZone()).then((record) => {
      updateCachedRecord(client, record);
    }, toastError);
  };
  return (
    <Section title={t.contracts.reminders} hint={t.contracts.remindersHint}>
      <ul className={classes.lines} aria-label={t.contracts.reminders}>
        {reminders.map((reminder) => (
          <li key={reminder.contract.id} className={classes.contract}>
            <IconFileText size={16} stroke={1.5} aria-hidden />
            <span className="num muted">{reminder.contract.number ?? ''}</span>
            <RecordLink record={reminder.contract} className={classes.decisionTitle ?? ''} />
            <span
              className={classes.risk}
              title={t.contracts.sendBy({ date: formatIsoDay(reminder.sendBy, language) })}
            >
              {t.contracts.noticeDeadlineOn({ date: formatIsoDay(reminder.noticeUntil, language) })},{' '}
              {reminder.daysLeft < 0 ? t.contracts.deadlinePassed : t.contracts.daysLeft({ days: reminder.daysLeft })}
            </span>
            <Button
              size="compact-xs"
              variant="default"
              title={t.contracts.laterHint}
              aria-label={`${t.contracts.later}: ${reminder.contract.title ?? ''}`}
              onClick={() => {
                snooze(reminder.contract.id);
              }}
            >
              {t.contracts.later}
            </Button>
          </li>
        ))}
      </ul>
    </Section>
  );
}

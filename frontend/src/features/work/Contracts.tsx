import { Button } from '@mantine/core';
import { IconFileText } from '@tabler/icons-react';
import { useQuery, useQueryClient } from '@tanstack/react-query';
import { api } from '@/bridge/api';
import { queries } from '@/bridge/queries';
import { namedDay } from '@/lib/time';
import { siteZone } from '@/lib/zone';
import { updateCachedRecord } from '@/state/edits';
import { useLanguage, useText } from '@/state/language';
import { toastError } from '@/state/toasts';
import { RecordLink } from '@/records/links';
import { Section } from '@/ui/page';
import classes from './work.module.css';

/** Contracts that this person answers for and on which notice has to be given soon, if ever. */
export function Contracts() {
  const t = useText();
  const language = useLanguage();
  const client = useQueryClient();
  const reminders = useQuery(queries.contractReminders()).data ?? [];
  if (reminders.length === 0) return null;
  const later = (id: string) => {
    api.acknowledgeReminder(id, siteZone()).then((record) => {
      updateCachedRecord(client, record);
    }, toastError);
  };
  return (
    <Section title={t.contracts.reminders} hint={t.contracts.remindersHint}>
      <ul className={classes.lines} aria-label={t.contracts.reminders}>
        {reminders.map((one) => (
          <li key={one.contract.id} className={classes.contract}>
            <IconFileText size={16} stroke={1.5} aria-hidden />
            <span className="num muted">{one.contract.number ?? ''}</span>
            <RecordLink record={one.contract} className={classes.decisionTitle ?? ''} />
            <span className={classes.risk} title={t.contracts.sendBy(namedDay(one.sendBy, language))}>
              {t.contracts.noticeUntil} {namedDay(one.noticeUntil, language)}, {t.contracts.daysLeft(one.daysLeft)}
            </span>
            <Button
              size="compact-xs"
              variant="default"
              title={t.contracts.laterHint}
              aria-label={`${t.contracts.later}: ${one.contract.title ?? ''}`}
              onClick={() => {
                later(one.contract.id);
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

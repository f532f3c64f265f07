import { Button } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import { api } from '@/bridge/api';
import type { AgendaItem } from '@/bridge/api.gen';
import { queries } from '@/bridge/queries';
import { useText } from '@/state/language';
import { toastError } from '@/state/toasts';
import type { SectionProps } from '@/records/feature';
import { Section } from '@/ui/page';
import { ShowMore, useShowMore } from '@/ui/ShowMore';
import classes from './meeting.module.css';
import { joinNames, AgendaEntry } from './AgendaItem';

const parts = ['decide', 'review', 'discussed', 'preapproved'] as const;
const itemsPerPage = 30;

/**
 * Shows the attendance of a CAB meeting and the changes on its agenda, grouped into sections. While the meeting is in session, everyone but
 * the chair gets a button to attend or leave, and the agenda items take minutes and votes.
 */
export function Agenda({ record }: SectionProps) {
  const t = useText();
  const { data } = useQuery(queries.agenda(record.id));
  if (data === undefined) return null;
  const { items, present, inSession, chairing, attending } = data;
  return (
    <div>
      {(inSession || present.length > 0) && (
        <Section
          title={t.meetings.attendance}
          action={
            inSession &&
            !chairing && (
              <Button
                size="compact-sm"
                variant={attending ? 'default' : 'filled'}
                onClick={() => void api.attend(record.id, !attending).catch(toastError)}
              >
                {attending ? t.meetings.leave : t.meetings.attend}
              </Button>
            )
          }
        >
          <div>{present.length === 0 ? t.meetings.nobody : joinNames(present)}</div>
          {inSession && <div className="muted">{t.meetings.attendHint}</div>}
        </Section>
      )}
      {items.length === 0 && record.next.length > 0 && (
        <Section title={t.meetings.agenda}>
          <span className="muted">{t.meetings.empty}</span>
        </Section>
      )}
      {parts.map((part) => (
        <AgendaSection
          key={part}
          title={t.meetings.parts[part]}
          items={items.filter((item) => item.part === part)}
          meeting={record.id}
          inSession={inSession}
        />
      ))}
    </div>
  );
}

interface AgendaSectionProps {
  title: string;
  items: readonly AgendaItem[];
  meeting: string;
  inSession: boolean;
}

/** Lists the items of one part of the agenda, a page at a time. Renders nothing if there are none. */
function AgendaSection({ title, items, ...meetingProps }: AgendaSectionProps) {
  const paging = useShowMore(items, itemsPerPage);
  if (items.length === 0) return null;
  return (
    <Section title={title} hint={items.length}>
      <ul className={classes.topics}>
        {paging.shown.map((item) => (
          <AgendaEntry key={item.change.id} item={item} {...meetingProps} />
        ))}
      </ul>
      <ShowMore state={paging} />
    </Section>
  );
}

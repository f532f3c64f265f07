import { Group } from '@mantine/core';
import type { EventView } from '@/bridge/api.gen';
import { formatClockTime } from '@/lib/time';
import { useNow } from '@/state/clock';
import { useLanguage, useText } from '@/state/language';
import shared from '@/ui/area.module.css';
import { numberOf, RecordLink } from '@/records/links';
import { Section } from '@/ui/page';
import { ShowMore, useShowMore } from '@/ui/ShowMore';

/** Lists the actions recorded for an event on all devices, newest first. */
export function Timeline({ id, event }: { id: string; event: EventView }) {
  const t = useText();
  const language = useLanguage();
  const now = useNow();
  const paging = useShowMore([...(event.timeline ?? [])].reverse(), 30);
  return (
    <Section title={t.plans.timeline}>
      {event.records.length > 1 && (
        <Group gap="xs" mb="xs">
          <span className="muted">{t.plans.together}</span>
          {event.records.map((record) => (
            <RecordLink key={record.id} record={record}>
              {numberOf(record)}
            </RecordLink>
          ))}
        </Group>
      )}
      <ol className={shared.lines}>
        {paging.shown.map((line) => (
          <li key={line.id}>
            <time className="num muted" dateTime={line.at}>
              {formatClockTime(new Date(line.at), now, language)}
            </time>
            <div className={shared.wide}>
              {line.by?.title} <span className="muted">{t.plans.timelineActions[line.what]}</span>{' '}
              {event.steps[line.step - 1]?.title} {line.answer !== '' && `→ ${line.answer}`}
              {line.what === 'attached' && line.record !== id ? (
                <RecordLink record={{ id: line.record ?? id, kind: 'continuity_event', title: line.text }} />
              ) : (
                <p className={shared.said}>{line.text}</p>
              )}
            </div>
            {line.enteredBy !== undefined && (
              <span className="muted">{t.plans.enteredBy({ name: line.enteredBy.title })}</span>
            )}
          </li>
        ))}
      </ol>
      <ShowMore state={paging} />
    </Section>
  );
}

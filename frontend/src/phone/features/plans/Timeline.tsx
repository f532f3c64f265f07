import { formatClockTime } from '@/lib/time';
import { useNow } from '@/state/clock';
import { useLanguage, useText } from '@/state/language';
import { Inline, Section, TypedText, UnsentBadge } from '../../ui/layout';
import { LongList, PlainRow } from '../../ui/LongList';
import { EntryForm } from './EntryForm';
import type { ShownEvent } from './useEvents';

/** Takes a note on the whole event, and lists what was recorded on all devices, newest first. */
export function Timeline({ event }: { event: ShownEvent }) {
  const t = useText();
  const language = useLanguage();
  const now = useNow();
  return (
    <Section title={t.plans.timeline}>
      <EntryForm event={event} />
      <LongList items={event.timeline.toReversed()}>
        {({ id, at, by, what, step, answer, text }) => (
          <PlainRow key={id}>
            <Inline>
              <time className="muted" dateTime={at}>
                {formatClockTime(new Date(at), now, language)}
              </time>
              {event.unsent.has(id) && <UnsentBadge />}
            </Inline>
            <p>
              {by?.title} <span className="muted">{t.plans.timelineActions[what]}</span>{' '}
              <b>{event.steps[step - 1]?.title}</b>
              {answer !== '' && ` → ${answer}`}
            </p>
            {text !== '' && <TypedText>{text}</TypedText>}
          </PlainRow>
        )}
      </LongList>
      {event.olderLines > 0 && <p className="muted">{t.phonePlans.olderLines({ count: event.olderLines })}</p>}
    </Section>
  );
}

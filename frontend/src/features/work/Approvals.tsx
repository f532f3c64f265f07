import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import type { AskedOf } from '@/bridge/api.gen';
import { queries } from '@/bridge/queries';
import { useLanguage, useText } from '@/state/language';
import { Ago } from '@/ui/RelativeTime';
import { briefWords } from '@/records/approval/changeSummary';
import { Vote } from '@/records/approval/Vote';
import { RecordLink } from '@/records/links';
import { Section } from '@/ui/page';
import classes from './work.module.css';

/** What others asked for and this person has to decide on, the most urgent first. On a line, y approves and d refuses. */
export function Approvals() {
  const asked = useQuery(queries.approvals()).data ?? [];
  return asked.length === 0 ? null : <Asked asked={asked} />;
}

function Asked({ asked }: { asked: readonly AskedOf[] }) {
  const t = useText();
  const language = useLanguage();
  // The keys do not move on by themselves: a second y must not approve what nobody has read.
  const [focused, setFocused] = useState(asked[0]?.record.id);
  return (
    <Section title={t.requests.waits} hint={asked.length}>
      <ul className={classes.lines} aria-label={t.requests.waits}>
        {asked.map(({ record, approval, change }) => (
          // The line only notes that something in it has the focus.
          // eslint-disable-next-line jsx-a11y/no-noninteractive-element-interactions
          <li
            key={record.id}
            className={classes.approval}
            onFocus={() => {
              setFocused(record.id);
            }}
          >
            <span className="num muted">{record.number ?? ''}</span>
            <div className={classes.brief}>
              <RecordLink record={record} className={classes.decisionTitle ?? ''} />
              {change !== undefined && <span className="muted">{briefWords(t, language, change)}</span>}
            </div>
            <Ago at={approval.until} className="muted" />
            <Vote id={record.id} about={record.title} approval={approval} keyboard={focused === record.id} />
          </li>
        ))}
      </ul>
    </Section>
  );
}

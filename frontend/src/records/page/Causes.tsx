import { Button } from '@mantine/core';
import type { RecordSummary } from '@/bridge/api.gen';
import { useText } from '@/state/language';
import { numberOf, RecordLink } from '../links';
import { useLinking } from './Links';
import classes from './record.module.css';

interface CausesProps {
  id: string;
  /** the type of link from this record to the suggested ones */
  linkType: 'causes' | 'caused_by';
  proposed: readonly RecordSummary[];
}

/** Suggests records as possible causes or effects of a record, each with a button that links it. */
export function SuggestedCauses({ id, linkType, proposed }: CausesProps) {
  const t = useText();
  const link = useLinking(id);
  return (
    <ul className={classes.causes}>
      {proposed.map((candidate) => (
        <li key={candidate.id}>
          <span className="num muted">{numberOf(candidate)}</span>
          <RecordLink record={candidate} className="ellipsis" />
          <Button
            size="compact-xs"
            variant="default"
            aria-label={`${t.changes.confirmCause}: ${candidate.title}`}
            onClick={() => void link({ as: linkType, to: candidate.id })}
          >
            {t.changes.confirmCause}
          </Button>
        </li>
      ))}
    </ul>
  );
}

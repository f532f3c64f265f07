import { IconChevronDown, IconChevronUp } from '@tabler/icons-react';
import { useNavigate } from '@tanstack/react-router';
import { createStore } from '@/lib/store';
import { useLikelyScreen } from '@/state/expectedScreen';
import { type Neighbours, useNeighbours } from '@/state/listMemory';
import { useShortcuts } from '@/state/shortcuts';
import { IconButton } from '@/ui/buttons';
import { useRecordPath } from '../kinds';

interface RecordPagerProps {
  record: { id: string; kind: string };
  /** the list to page through if the record was not opened from a list */
  defaultList: Pick<Neighbours, 'request' | 'kinds'>;
  /** the labels of the two buttons */
  labels: { previous: string; next: string };
}

type Direction = 'before' | 'after';

/** The record that was last reached by paging. Whoever pages through a list usually goes on in the same direction. */
const lastPagerStep = createStore<{ id: string; direction: Direction } | undefined>(undefined);

/** Shows a record's position in its list, with buttons and the shortcuts k and j for the previous and next record. */
export function RecordPager({ record, defaultList, labels }: RecordPagerProps) {
  const navigate = useNavigate();
  const pathOf = useRecordPath();
  const { before, after, position, total } = useNeighbours(record.id, defaultList);
  const lastStep = lastPagerStep.get();
  const likely = lastStep?.id === record.id ? { before, after }[lastStep.direction] : undefined;
  useLikelyScreen(likely === undefined ? undefined : pathOf({ kind: record.kind, id: likely }));
  const step = (direction: Direction, id: string | undefined) => () => {
    if (id === undefined) return;
    lastPagerStep.set({ id, direction });
    void navigate({ to: pathOf({ kind: record.kind, id }) });
  };
  const [previous, next] = [step('before', before), step('after', after)];
  useShortcuts([
    { keys: 'j', label: labels.next, group: 'ticket', run: next },
    { keys: 'k', label: labels.previous, group: 'ticket', run: previous },
  ]);
  return (
    <>
      {position >= 0 && (
        <span className="muted num">
          {position + 1} / {total}
        </span>
      )}
      <IconButton aria-label={labels.previous} disabled={before === undefined} onClick={previous}>
        <IconChevronUp size={18} stroke={1.5} />
      </IconButton>
      <IconButton aria-label={labels.next} disabled={after === undefined} onClick={next}>
        <IconChevronDown size={18} stroke={1.5} />
      </IconButton>
    </>
  );
}

import { ActionIcon } from '@mantine/core';
import { IconChevronDown, IconChevronUp } from '@tabler/icons-react';
import { useNavigate } from '@tanstack/react-router';
import { type Neighbours, useNeighbours } from '@/state/listMemory';
import { useShortcuts } from '@/state/shortcuts';
import { useRecordPath } from '../kinds';

interface RecordPagerProps {
  record: { id: string; kind: string };
  /** the list to page through if the record was not opened from a list */
  defaultList: Pick<Neighbours, 'request' | 'kinds'>;
  /** the labels of the two buttons */
  labels: { previous: string; next: string };
}

/** Shows a record's position in its list, with buttons and the shortcuts k and j for the previous and next record. */
export function RecordPager({ record, defaultList, labels }: RecordPagerProps) {
  const navigate = useNavigate();
  const pathOf = useRecordPath();
  const { before, after, position, total } = useNeighbours(record.id, defaultList);
  const go = (id: string | undefined) => {
    if (id !== undefined) void navigate({ to: pathOf({ kind: record.kind, id }) });
  };
  const previous = () => {
    go(before);
  };
  const next = () => {
    go(after);
  };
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
      <ActionIcon aria-label={labels.previous} disabled={before === undefined} onClick={previous}>
        <IconChevronUp size={18} stroke={1.5} />
      </ActionIcon>
      <ActionIcon aria-label={labels.next} disabled={after === undefined} onClick={next}>
        <IconChevronDown size={18} stroke={1.5} />
      </ActionIcon>
    </>
  );
}

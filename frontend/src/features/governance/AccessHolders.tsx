import { Group } from '@mantine/core';
import { Link } from '@tanstack/react-router';
import { useText } from '@/state/language';
import type { SectionProps } from '@/records/feature';
import { useKind } from '@/records/kinds';
import { AddRecordButton } from '@/records/form/AddRecordButton';

/** Links to the holders of an access right and offers to add one. */
export function AccessHolders({ record }: SectionProps) {
  const t = useText();
  const { list } = useKind('access');
  return (
    <Group mb="md">
      <Link to={list.to} search={{ filter: `of_right:${record.id}` }}>
        {t.governance.holders}
      </Link>
      <AddRecordButton
        kind="access"
        to={record.id}
        openAfterCreate
        initial={{ of_right: record.id }}
        required={['access_holder']}
        fields={['access_holder', 'valid_until', 'description']}
      />
    </Group>
  );
}

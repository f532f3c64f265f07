import { Alert, Button } from '@mantine/core';
import { IconArrowBackUp } from '@tabler/icons-react';
import { useQuery } from '@tanstack/react-query';
import { queries } from '@/bridge/queries';
import { useText } from '@/state/language';
import type { SectionProps } from '@/records/feature';
import { Html } from '@/records/Html';

/** Shows how to get back as soon as a task of a change under way has failed. */
export function WayBack({ record, edits }: SectionProps) {
  const t = useText();
  const underWay = record.fields.find((field) => field.name === 'status')?.value === 'implement';
  const { data } = useQuery({ ...queries.tasks(record.id), enabled: underWay });
  const failed = (data?.tasks ?? []).filter((task) => task.status === 'failed');
  if (!underWay || failed.length === 0) return null;
  const plan = record.html.backout_plan ?? '';
  return (
    <Alert
      color="red"
      variant="light"
      icon={<IconArrowBackUp size={18} />}
      title={t.changes.failed(failed.map((task) => task.title))}
    >
      {plan === '' ? <p>{t.changes.noWayBack}</p> : <Html html={plan} />}
      <Button
        size="compact-sm"
        color="red"
        onClick={() =>
          void edits.save('transition', [
            { op: 'transition', to: 'review', from: 'implement', with: { close_code: 'backed_out' } },
          ])
        }
      >
        {t.changes.backedOut}
      </Button>
    </Alert>
  );
}

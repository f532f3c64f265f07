import { Alert, Button } from '@mantine/core';
import { IconArrowBackUp } from '@tabler/icons-react';
import { useQuery } from '@tanstack/react-query';
import { queries } from '@/bridge/queries';
import { useText } from '@/state/language';
import type { SectionProps } from '@/records/feature';
import { Html } from '@/records/Html';

/**
 * Shows the backout plan as soon as a task fails while the change is being implemented. A button moves the change to review with the
 * closure code "backed out".
 */
export function BackoutPlan({ record, edits }: SectionProps) {
  const t = useText();
  const isImplementing = record.fields.find((field) => field.name === 'status')?.value === 'implement';
  const { data } = useQuery({ ...queries.tasks(record.id), enabled: isImplementing });
  const failed = (data?.tasks ?? []).filter((task) => task.status === 'failed');
  if (!isImplementing || failed.length === 0) return null;
  const plan = record.html.backout_plan ?? '';
  return (
    <Alert
      color="red"
      variant="light"
      icon={<IconArrowBackUp size={18} />}
      title={t.changes.failed({ tasks: failed.map((task) => task.title).join('; ') })}
    >
      {plan === '' ? <p>{t.changes.noBackoutPlan}</p> : <Html html={plan} />}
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

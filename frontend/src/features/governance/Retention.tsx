import { Button, Group } from '@mantine/core';
import { useMutation } from '@tanstack/react-query';
import { governanceApi } from '@/bridge/governance';
import { dayText } from '@/lib/time';
import { useLanguage, useText } from '@/state/language';
import { toastError } from '@/state/toasts';
import type { SectionProps } from '@/ui/feature';
import { RecordLines } from './RecordLines';
import { Removing } from './Removing';

export function Retention({ record }: SectionProps) {
  const t = useText();
  const language = useLanguage();
  const {
    data: run,
    mutate,
    reset,
    isPending,
  } = useMutation({ mutationFn: governanceApi.dryRun, onError: toastError });
  return (
    <div>
      <Group mb="sm">
        <Button
          variant="default"
          loading={isPending}
          onClick={() => {
            mutate(record.id);
          }}
        >
          {t.governance.dryRun}
        </Button>
        {run !== undefined && (
          <Removing
            may={run.mayRemove}
            count={run.texts}
            onRemoved={reset}
            remove={() =>
              governanceApi.run(
                record.id,
                run.records.map(({ id }) => id),
                language,
              )
            }
          />
        )}
      </Group>
      {run !== undefined && (
        <>
          <p role="status">{t.governance.outlived(run.total, dayText(new Date(run.before), language))}</p>
          <RecordLines records={run.records} />
        </>
      )}
    </div>
  );
}

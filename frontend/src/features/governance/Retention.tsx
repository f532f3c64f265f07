import { Button, Group } from '@mantine/core';
import { useMutation } from '@tanstack/react-query';
import { useEffect, useRef, useState } from 'react';
import type { DryRun } from '@/bridge/api.gen';
import { governanceApi } from '@/bridge/governance';
import { dayText } from '@/lib/time';
import { useLanguage, useText } from '@/state/language';
import { toastError } from '@/state/toasts';
import type { SectionProps } from '@/records/feature';
import { fieldNamed } from '@/records/page/RecordPage';
import { RecordLines } from './RecordLines';
import { Receipt, Removing } from './ErasureStatus';
import { inRounds } from './retentionRuns';

/** What was confirmed holds for the rule as it was: another kind or other months end the removal. */
export function Retention({ record }: SectionProps) {
  const says = ['retained_list', 'retained_months'].map((name) => fieldNamed(record, name)?.value);
  return <Run key={JSON.stringify([record.id, says])} rule={record.id} />;
}

function Run({ rule }: { rule: string }) {
  const t = useText();
  const language = useLanguage();
  const [run, setRun] = useState<DryRun>();
  const [removed, setRemoved] = useState(0);
  const stopping = useRef<AbortController>(null);
  const stop = () => stopping.current?.abort();
  useEffect(() => () => stopping.current?.abort(), []);
  const trying = useMutation({ mutationFn: governanceApi.dryRunRetentionRule, onSuccess: setRun, onError: toastError });
  const removing = useMutation({
    mutationFn: (first: DryRun) => {
      stopping.current = new AbortController();
      const onRound = (more: number, left: DryRun) => {
        setRemoved((before) => before + more);
        setRun(left);
      };
      return inRounds({ rule, language, first, signal: stopping.current.signal, onRound });
    },
    onError: toastError,
  });
  return (
    <div>
      <Group mb="sm">
        <Button
          variant="default"
          loading={trying.isPending}
          disabled={removing.isPending}
          onClick={() => {
            trying.mutate(rule);
          }}
        >
          {t.governance.dryRun}
        </Button>
        {run !== undefined && !removing.isPending && (
          <Removing
            may={run.mayRemove}
            sentence={t.governance.removeAllAsk(run.total)}
            disabled={run.total === 0}
            remove={() => {
              removing.mutate(run);
            }}
          />
        )}
        {removing.isPending && (
          <>
            <Button variant="default" onClick={stop}>
              {t.governance.stop}
            </Button>
            <span role="status">{t.governance.removing}</span>
          </>
        )}
      </Group>
      {removed > 0 && <Receipt removed={removed} />}
      {run !== undefined && (
        <>
          <p role="status">{t.governance.outlived(run.total, dayText(new Date(run.before), language))}</p>
          <RecordLines records={run.records} />
        </>
      )}
    </div>
  );
}

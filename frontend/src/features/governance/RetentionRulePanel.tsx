import { Button, Group } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import { useEffect, useRef, useState } from 'react';
import type { ErasureResult, RetentionDryRun } from '@/bridge/api.gen';
import { governanceApi, governanceQueries } from '@/bridge/governance';
import { formatDate } from '@/lib/time';
import { useLanguage, useText } from '@/state/language';
import type { SectionProps } from '@/records/feature';
import { fieldNamed } from '@/records/page/RecordPage';
import { useAction } from '@/state/useAction';
import { AskTeams } from './AskTeams';
import { RecordLines } from './RecordLines';
import { ErasureReceipt, ErasureStatus } from './ErasureStatus';
import { applyRetentionInBatches } from './retentionRuns';

/**
 * Offers a dry run of a retention rule and, after confirmation, permanently erases the records that it found. A confirmation applies only
 * to the rule as it was, so editing its kind or period stops the erasure. So does turning on unattended runs, which take over.
 */
export function RetentionRulePanel({ record }: SectionProps) {
  const ruleValues = ['retained_list', 'retained_months'].map((name) => fieldNamed(record, name)?.value);
  const isUnattended = useQuery(governanceQueries.privacyStatus(record.id)).data?.unattended === 'on';
  return <RetentionRun key={JSON.stringify([record.id, ruleValues, isUnattended])} rule={record.id} />;
}

/**
 * Offers a dry run of a retention rule, then erases the records that it found in batches after confirmation. Stopping or unmounting ends
 * the erasure after the current batch.
 */
function RetentionRun({ rule }: { rule: string }) {
  const t = useText();
  const language = useLanguage();
  const [run, setRun] = useState<RetentionDryRun>();
  const [result, setResult] = useState<ErasureResult>();
  const abortRef = useRef<AbortController>(null);
  const stop = () => abortRef.current?.abort();
  useEffect(() => () => abortRef.current?.abort(), []);
  const dryRun = useAction(governanceApi.dryRunRetentionRule, { onSuccess: setRun });
  const erasure = useAction((first: RetentionDryRun) => {
    abortRef.current = new AbortController();
    const onRound = (round: ErasureResult, remaining: RetentionDryRun) => {
      // Each round tries again what the earlier ones have left.
      setResult((before) => ({ ...round, removed: (before?.removed ?? 0) + round.removed }));
      setRun(remaining);
    };
    return applyRetentionInBatches({
      rule,
      language,
      confirmedDryRun: first,
      signal: abortRef.current.signal,
      onRound,
    });
  });
  return (
    <div>
      <Group mb="sm">
        <Button
          variant="default"
          loading={dryRun.isPending}
          disabled={erasure.isPending}
          onClick={() => {
            dryRun.mutate(rule);
          }}
        >
          {t.governance.dryRun}
        </Button>
        {run !== undefined && !erasure.isPending && (
          <ErasureStatus
            mayErase={run.mayRemove}
            message={t.governance.confirmEraseAll({ count: run.total })}
            disabled={run.total === 0}
            remove={() => {
              erasure.mutate(run);
            }}
          />
        )}
        {erasure.isPending && (
          <>
            <Button variant="default" onClick={stop}>
              {t.governance.stop}
            </Button>
            <span role="status">{t.governance.erasing}</span>
          </>
        )}
      </Group>
      {result !== undefined && <ErasureReceipt result={result} />}
      {run !== undefined && (
        <>
          <p role="status">
            {t.governance.pastRetention({ count: run.total, date: formatDate(new Date(run.before), language) })}{' '}
            {run.coverage}
          </p>
          <AskTeams types={['retention']} about={{ rule }} />
          <RecordLines records={run.records} />
        </>
      )}
    </div>
  );
}

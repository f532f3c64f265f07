import { api } from '@/bridge/api';
import type { ErasureResult, RetentionDryRun } from '@/bridge/api.gen';
import { governanceApi } from '@/bridge/governance';
import type { Language } from '@/lib/i18n';

interface RetentionRunOptions {
  rule: string;
  language: Language;
  /** The dry run that the user saw and confirmed. */
  confirmedDryRun: RetentionDryRun;
  signal: AbortSignal;
  onRound: (result: ErasureResult, remaining: RetentionDryRun) => void;
}

const pollMs = 500;

/** Polls until this device has no tentative edits, or the signal is aborted. */
async function waitUntilCommitted(signal: AbortSignal): Promise<void> {
  while (!signal.aborted && (await api.sync()).waiting > 0) await new Promise((resume) => setTimeout(resume, pollMs));
}

/**
 * Permanently erases the records that a retention rule selects, in batches. Each is committed before the next starts,
 * so that this device's other edits do not queue behind them all; `onRound` then gets its result and a new dry run. It
 * never erases more than the confirmed dry run counted, and stops when aborted or when a batch makes no progress.
 */
export async function applyRetentionInBatches({
  rule,
  language,
  confirmedDryRun,
  signal,
  onRound,
}: RetentionRunOptions): Promise<void> {
  for (let run = confirmedDryRun, budget = confirmedDryRun.total; !signal.aborted && budget > 0 && run.total > 0;) {
    const records = run.records.slice(0, budget).map(({ id }) => id);
    const result = await governanceApi.runRetentionRule(rule, records, language);
    await waitUntilCommitted(signal);
    const remaining = await governanceApi.dryRunRetentionRule(rule);
    onRound(result, remaining);
    const unfinished = new Set(result.left.map(({ record }) => record.id));
    budget = remaining.total < run.total ? budget - records.length + unfinished.size : 0;
    run = remaining;
  }
}

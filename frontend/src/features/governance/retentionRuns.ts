import { api } from '@/bridge/api';
import type { DryRun } from '@/bridge/api.gen';
import { governanceApi } from '@/bridge/governance';
import type { Language } from '@/lib/i18n';

interface Rounds {
  rule: string;
  language: Language;
  /** what the person has seen and confirmed */
  first: DryRun;
  signal: AbortSignal;
  onRound: (removed: number, left: DryRun) => void;
}

const lookMs = 500;

async function untilAgreed(signal: AbortSignal): Promise<void> {
  while (!signal.aborted && (await api.sync()).waiting > 0) await new Promise((resume) => setTimeout(resume, lookMs));
}

/**
 * Carries a retention rule out, a run at a time. Each is agreed before the next, as this device's other work would wait behind all of them.
 * It never takes more records than the first dry run counted, and ends where a run gets nowhere.
 */
export async function inRounds({ rule, language, first, signal, onRound }: Rounds): Promise<void> {
  for (let run = first, allowed = first.total; !signal.aborted && allowed > 0 && run.total > 0;) {
    const records = run.records.slice(0, allowed).map(({ id }) => id);
    const { removed } = await governanceApi.runRetentionRule(rule, records, language);
    await untilAgreed(signal);
    const left = await governanceApi.dryRunRetentionRule(rule);
    onRound(removed, left);
    allowed = left.total < run.total ? allowed - records.length : 0;
    run = left;
  }
}

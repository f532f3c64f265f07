import { useQueryClient } from '@tanstack/react-query';
import { useState } from 'react';
import type { SettlementRequest, SettlementResult } from '@/bridge/api.gen';
import { ApiError, post } from '@/bridge/http';
import { keys } from '@/bridge/keys';
import type { Catalogue } from '@/lib/i18n';
import { useText } from './language';
import { toast, toastError } from './toasts';

/** The number of conflicts in one request, which is also the step of the progress shown. */
const batchSize = 200;

/** A conflict with the way to settle it. Duplicate work is named by `finding`. */
export type SettlementItem = SettlementRequest & { finding?: string };

/** Accepts duplicate work. It has no other version that could be applied. */
async function settleDoubleWork(t: Catalogue, { finding = '', choice }: SettlementItem): Promise<SettlementResult> {
  if (choice !== 'keep') return { result: 'refused', reason: { code: 'invalid', sentence: t.doubleWork.noVersions } };
  try {
    await post('/double-work/{finding}/accept', { path: { finding } });
    return { result: 'settled' };
  } catch (error) {
    if (!(error instanceof ApiError) || error.sentence === '') throw error;
    return error.code === 'not_found' ? { result: 'not_open' } : { result: 'refused', reason: error };
  }
}

interface Settlement {
  /** Returns for each item why it was refused, or undefined if it was not. Returns null if a request failed, which a toast reports. */
  settle: (items: readonly SettlementItem[]) => Promise<(string | undefined)[] | null>;
  /** null while nothing is being settled */
  progress: { done: number; total: number } | null;
}

/** Returns a function that settles any number of sync conflicts, and its progress. */
export function useSettlement(): Settlement {
  const t = useText();
  const client = useQueryClient();
  const [progress, setProgress] = useState<Settlement['progress']>(null);
  const send = async (items: readonly SettlementItem[]) => {
    const resultOf = new Map<SettlementItem, SettlementResult | undefined>();
    for (let done = 0; done < items.length; done += batchSize) {
      setProgress({ done, total: items.length });
      const batch: SettlementItem[] = [];
      for (const item of items.slice(done, done + batchSize)) {
        if (item.finding === undefined) batch.push(item);
        else resultOf.set(item, await settleDoubleWork(t, item));
      }
      if (batch.length === 0) continue;
      const response = await post('/conflicts/settle', { body: { items: batch } });
      batch.forEach((item, i) => resultOf.set(item, response.results[i]));
    }
    const results = items.flatMap((item) => resultOf.get(item) ?? []);
    const count = results.filter(({ result }) => result === 'settled').length;
    if (count > 0 || results.every(({ result }) => result === 'not_open'))
      toast({ tone: 'good', message: t.conflicts.settledCount({ count }) });
    return results.map(({ reason }) => reason?.sentence);
  };
  const settle: Settlement['settle'] = (items) =>
    send(items)
      .catch((error: unknown) => {
        toastError(error);
        return null;
      })
      .finally(() => {
        setProgress(null);
        for (const queryKey of [keys.records, keys.allConflicts, keys.syncAll, keys.tickets, keys.lists])
          void client.invalidateQueries({ queryKey });
      });
  return { settle, progress };
}

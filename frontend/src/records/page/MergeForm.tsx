import { useQueries, useQuery, useQueryClient } from '@tanstack/react-query';
import { useState } from 'react';
import { api } from '@/bridge/api';
import type { RecordView } from '@/bridge/api.gen';
import type { Mutation } from '@/bridge/types';
import { queries } from '@/bridge/queries';
import { ticketKinds } from '@/bridge/ticketKinds';
import { errorMessage } from '@/lib/i18n';
import { bulkEdit, toastRefusals } from '@/state/bulk';
import { useText } from '@/state/language';
import { Form, useForm } from '@/ui/Form';
import { RefInput } from '../fields/RefInput';
import { numberOf } from '../links';
import { useToastWithUndo } from '../useUndo';

/** How many of the selected tickets are fetched to find the oldest. */
const maxCandidates = 20;

/** Returns the mutations that mark a ticket as merged into the one with the given id. */
const mergedInto = (into: string | null): Mutation[] => [{ op: 'set', field: 'merged_into', value: into, seen: [] }];

/**
 * Merges the duplicate tickets `ids` into a chosen target ticket and offers to undo it. A dry run first shows how many
 * can be merged and why the others cannot. If several are selected, the target defaults to the oldest of the first 20.
 * `close` gets true after a merge and false on cancel.
 */
export function MergeForm({ ids, close }: { ids: readonly string[]; close: (merged: boolean) => void }) {
  const t = useText();
  const client = useQueryClient();
  const toastWithUndo = useToastWithUndo();
  const [chosen, setChosen] = useState<string | null | undefined>(undefined);
  const several = ids.length > 1;
  const known = useQueries({
    queries: several ? ids.slice(0, maxCandidates).map((id) => queries.basicRecord(id)) : [],
  });
  const oldest = known
    .flatMap(({ data }) => (data === undefined ? [] : [data]))
    .reduce<RecordView | null>(
      (first, ticket) => (first === null || ticket.createdAt < first.createdAt ? ticket : first),
      null,
    );
  const into = (chosen === undefined ? oldest?.id : chosen) ?? '';
  const { data: target } = useQuery({ ...queries.basicRecord(into), enabled: into !== '' });
  const records = ids.filter((id) => id !== into);
  const plan = useQuery({
    queryKey: ['merge', records, into],
    queryFn: () => api.bulkEdit({ records, action: 'merge', changes: mergedInto(into), dry: true }),
    enabled: into !== '' && records.length > 0,
    gcTime: 0,
  });
  const targetLabel = target === undefined ? '' : `${numberOf(target)} ${target.title}`;
  const form = useForm(async () => {
    const result = await bulkEdit(client, { records }, { action: 'merge', changes: mergedInto(into) });
    toastRefusals(result);
    if (result.changed > 0) {
      close(true);
      toastWithUndo(
        t.ticketMerge.done({ count: result.changed, target: target === undefined ? '' : numberOf(target) }),
        result,
      );
    } else await plan.refetch();
  });
  return (
    <Form
      form={form}
      disabled={plan.data === undefined || plan.data.changed === 0}
      submitLabel={t.ticketMerge.act}
      onCancel={() => {
        close(false);
      }}
    >
      <RefInput
        label={t.ticketMerge.into}
        placeholder={t.ticketMerge.find}
        target={ticketKinds}
        {...(several ? {} : { except: ids[0] ?? '' })}
        open={!several}
        required
        value={into === '' ? null : into}
        display={target === undefined ? '' : `${numberOf(target)} ${target.title}`}
        onChange={setChosen}
      />
      {plan.data !== undefined && (
        <div role="status">
          {plan.data.changed > 0 && (
            <>
              <div>{t.ticketMerge.fits({ count: plan.data.changed, target: targetLabel })}</div>
              <div className="muted">{t.ticketMerge.effect}</div>
            </>
          )}
          {plan.data.reasons.map((reason) => (
            <div key={reason.sentence} className="muted">
              {t.ticketMerge.refused({ count: reason.count })}: {errorMessage(t, reason.code, reason.sentence)}
            </div>
          ))}
        </div>
      )}
    </Form>
  );
}

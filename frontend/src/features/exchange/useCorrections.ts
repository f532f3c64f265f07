import { useQueryClient } from '@tanstack/react-query';
import { useRef, useState } from 'react';
import { api } from '@/bridge/api';
import type { Import, ImportQuestion } from '@/bridge/api.gen';
import { keys } from '@/bridge/keys';
import type { ImportCorrections } from '@/bridge/types';
import { errorMessage } from '@/lib/i18n';
import { useText } from '@/state/language';
import { describeError } from '@/state/toasts';

const pollMs = 100;

/** What the user has entered in a control, until a dry run has accepted it. */
interface Entry {
  value: string;
  error?: string;
}

export type Corrections = ReturnType<typeof useCorrections>;

export const isOpen = (question: ImportQuestion) => question.answer === undefined;

export const answerKey = ({ about, column }: ImportQuestion) => (column === undefined ? about : `${about}:${column}`);

/** Checks a table again after each correction. They are sent one at a time, so that a refused one takes no other with it. */
export function useCorrections(job: Import) {
  const t = useText();
  const client = useQueryClient();
  const [entries, setEntries] = useState<Readonly<Record<string, Entry>>>({});
  const queue = useRef<Promise<unknown>>(Promise.resolve());
  const show = async (latest: Import) => {
    await client.cancelQueries({ queryKey: keys.importJob(job.id) }); // An older response must not replace it.
    client.setQueryData(keys.importJob(job.id), latest);
    return latest;
  };
  const settle = async (latest: Import): Promise<Import> => {
    if (latest.state !== 'planning') return latest;
    await new Promise((resolve) => setTimeout(resolve, pollMs));
    return settle(await show(await api.importJob(job.id)));
  };
  const check = async (corrections: ImportCorrections, mapping?: string) => {
    await settle(client.getQueryData<Import>(keys.importJob(job.id)) ?? job);
    return settle(await show(await api.planImport(job.id, mapping, corrections)));
  };
  /** Applies what was entered in a control, and resolves to the checked job, or to null if the entry is refused. */
  const correct = async (control: string, value: string, corrections: ImportCorrections, mapping?: string) => {
    const entry = { value };
    setEntries((all) => ({ ...all, [control]: entry }));
    const result = queue.current
      .then(() => check(corrections, mapping))
      .then(
        (checked) => ({ checked, error: checked.problem?.detail }),
        (cause: unknown) => {
          const { code, message } = describeError(cause);
          return { checked: null, error: errorMessage(t, code, message) || t.errors.unknown };
        },
      );
    queue.current = result;
    const { checked, error } = await result;
    setEntries((all) => {
      const { [control]: current, ...others } = all;
      if (current !== entry) return all;
      return error === undefined ? others : { ...others, [control]: { value, error } };
    });
    return checked?.state === 'planned' ? checked : null;
  };
  const errors = Object.values(entries).flatMap(({ error }) => error ?? []);
  return {
    correct,
    show,
    errors,
    isChecking: job.state === 'planning' || Object.keys(entries).length > errors.length,
    /** Returns the props of a control whose checked value is `value`. */
    bind: (control: string, value: string | undefined, toCorrections: (entered: string) => ImportCorrections) => ({
      value: entries[control]?.value ?? value ?? null,
      error: entries[control]?.error,
      onChange: (entered: string) => void correct(control, entered, toCorrections(entered)),
    }),
    discardRefused: () => {
      setEntries({});
      void correct('discard', '', {});
    },
    /** Accepts the suggestions, and resolves to whether that leaves no question open. */
    confirm: async () => {
      const open = job.table?.questions.filter(isOpen) ?? [];
      if (open.length === 0 && job.state === 'planned') return true;
      const answers = Object.fromEntries(open.map((question) => [answerKey(question), question.suggested ?? '']));
      const checked = await correct('confirm', '', { answers });
      return checked?.table?.questions.some(isOpen) === false;
    },
  };
}

import { api } from '@/bridge/api';
import type { FieldValue, FieldView, RecordView } from '@/bridge/api.gen';
import type { Values } from '@/bridge/types';
import { newId } from '@/lib/ids';
import type { Baseline } from '@/state/mutations';
import { mutationsFor } from '@/state/mutations';
import { useDraft } from '@/state/drafts';
import { fieldNamed } from '@/records/page/RecordPage';

interface Draft {
  /** of a new step, so that a second try makes no second one */
  id: string;
  values: Values;
  names: Record<string, string>;
  /** what each field showed when it was first changed here: what others write later becomes a conflict */
  before: Record<string, Baseline>;
}

const untouched: Draft = { id: '', values: {}, names: {}, before: {} };
const isDraft = (value: unknown): value is Draft =>
  typeof value === 'object' && value !== null && 'before' in value && 'values' in value;

/** What is typed of a step, new or known, and the way to save it. */
export function useStepDraft(plan: string, step: RecordView | undefined, initial: Values) {
  const [draft, setDraft, drop] = useDraft(`${step?.id ?? plan}/step`, untouched, isDraft);
  const field = (name: string): FieldView | undefined => step && fieldNamed(step, name);
  const values: Values = {
    ...(step === undefined ? initial : Object.fromEntries(step.fields.map(({ name, value }) => [name, value]))),
    ...draft.values,
  };
  return {
    values,
    drop,
    nameOf: (name: string) => draft.names[name] ?? field(name)?.display,
    set: (name: string, value: FieldValue, display = '') => {
      const { value: shown = null, seen = [] } = field(name) ?? {};
      setDraft({
        id: draft.id || newId(),
        values: { ...draft.values, [name]: value },
        names: { ...draft.names, [name]: display },
        before: { [name]: { value: shown, seen }, ...draft.before },
      });
    },
    save: async () => {
      const changes = (step?.fields ?? []).flatMap((one) =>
        mutationsFor(one, draft.before[one.name] ?? one, values[one.name] ?? null),
      );
      if (step === undefined)
        await api.create('plan_step', { id: draft.id || newId(), fields: { ...values, of_plan: plan } });
      else if (changes.length > 0) await api.edit(step.id, { action: 'edit', changes });
      drop();
    },
  };
}

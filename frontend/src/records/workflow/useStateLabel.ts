import type { FieldView } from '@/bridge/api.gen';
import { labelFromKey } from '@/lib/i18n';
import { useText } from '@/state/language';
import { rawText } from '@/state/mutations';
import { useKind } from '../kinds';

/**
 * Returns the label of the state in a record's workflow field. The field has none while a transition is being saved, so it is then taken
 * from the kind's workflow.
 */
export function useStateLabel(kind: string, field: FieldView): string {
  const t = useText();
  const states = useKind(kind).detail?.states ?? [];
  if (field.display !== undefined && field.display !== '') return field.display;
  const key = rawText(field.value);
  return states.find((state) => state.key === key)?.label ?? labelFromKey(t, key);
}

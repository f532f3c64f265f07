import type { FieldView } from '@/bridge/api.gen';
import { asList } from '@/state/mutations';
import { PersonName } from '@/ui/badges';
import { useTitles } from './RefInput';

/** Shows the titles of the records that a field refers to. With `person`, a single name gets an avatar with its initials. */
export function RefValue({ field, person }: { field: FieldView; /** the target is a person */ person: boolean }) {
  const ids = asList(field.value);
  const titles = useTitles(ids);
  if (Array.isArray(field.value)) return <span>{ids.map((id) => titles.get(id)).join(', ')}</span>;
  return person ? <PersonName name={field.display ?? ''} /> : <span>{field.display}</span>;
}

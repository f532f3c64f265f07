import { useQuery } from '@tanstack/react-query';
import { queries } from '@/bridge/queries';
import type { Mapping } from './formValue';
import { unsavedTextOf } from './unsavedText';

/** Returns the content of a file in the draft or, if it does not exist yet, of its unsaved text. It is empty while loading. */
export function useFileValue(path: string, exists: boolean, enabled = true): Mapping {
  const saved = useQuery({ ...queries.configFile(path), enabled: enabled && exists }).data?.text;
  const text = (exists ? saved : unsavedTextOf(path)) ?? '';
  return useQuery({ ...queries.configForm(path, text), enabled: enabled && text !== '' }).data?.value ?? {};
}

import { useQuery } from '@tanstack/react-query';
import { queries } from '@/bridge/queries';
import { useText } from '@/state/language';

/** Returns the draft's calendars as options for a select, each under its label or else its key. */
export function useCalendarOptions(): { value: string; label: string }[] {
  const t = useText();
  const files = useQuery(queries.config()).data?.files ?? [];
  return files
    .filter((file) => file.path.startsWith('calendars/'))
    .map((file) => {
      const value = file.path.replace(/^calendars\/|\.yaml$/g, '');
      return { value, label: file.label === undefined ? value : t.term(file.label) };
    });
}

import { useQuery } from '@tanstack/react-query';
import { queries } from '@/bridge/queries';
import type { SectionProps } from '@/records/feature';
import { fieldNamed } from '@/records/page/RecordPage';
import { useText } from '@/state/language';
import { asList } from '@/state/mutations';
import { MultiSelect } from '@/ui/inputs/Select';

/** Shows and changes whom a public update reaches, in an organisation with several sites. */
export function AffectedSites({ record, edits }: SectionProps) {
  const t = useText();
  const sites = useQuery(queries.allRecords(['site'], { view: 'all', sort: 'title' })).data ?? [];
  const field = fieldNamed(record, 'for_sites');
  if (field === undefined || sites.length < 2) return null;
  const chosen = asList(field.value);
  return (
    <MultiSelect
      label={t.sites.announcedAt}
      placeholder={chosen.length === 0 ? t.sites.all : ''}
      value={chosen}
      onChange={(next) => void edits.setField(field, field, next)}
      data={sites.map(({ id, title }) => ({ value: id, label: title }))}
    />
  );
}

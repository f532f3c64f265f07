import { useText } from '@/state/language';
import { useMeta } from '@/state/metadata';
import { MultiSelect } from '@/ui/inputs/Select';

/** Limits a configuration file to sites. An organisation with one site does not see it, unless the file names some. */
export function SitesInput({ codes, onChange }: { codes: string[]; onChange: (codes: string[]) => void }) {
  const t = useText();
  const sites = useMeta()?.sites ?? [];
  if (sites.length < 2 && codes.length === 0) return null;
  const labels = new Map([
    ...codes.map((code) => [code, code] as const),
    ...sites.map(({ code, name }) => [code, name] as const),
  ]);
  return (
    <MultiSelect
      size="xs"
      label={t.sites.onlyAtSites}
      placeholder={codes.length === 0 ? t.sites.all : ''}
      value={codes}
      onChange={onChange}
      data={[...labels].map(([value, label]) => ({ value, label }))}
    />
  );
}

import { compareNames } from '@/lib/collation';
import { useText } from '@/state/language';
import { useMeta } from '@/state/metadata';
import { setSiteFocus, useSiteFocus } from '@/state/siteFocus';
import { Select } from '@/ui/inputs/Select';

/** Chooses the one site whose work the screens show. It offers the sites that this device syncs, if there are several. */
export function SiteSwitcher() {
  const t = useText();
  const meta = useMeta();
  const focus = useSiteFocus();
  const sites = (meta?.sites ?? [])
    .filter(({ code }) => code === focus || !meta?.missingSites?.some((missing) => missing.code === code))
    .toSorted((a, b) => compareNames(a.name, b.name));
  if (sites.length < 2 && focus === '') return null;
  return (
    <Select
      size="xs"
      w={150}
      aria-label={t.sites.switcher}
      value={focus}
      onChange={setSiteFocus}
      data={[{ value: '', label: t.sites.all }, ...sites.map(({ code, name }) => ({ value: code, label: name }))]}
    />
  );
}

import { useQuery } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import { queries } from '@/bridge/queries';
import type { SectionProps } from '@/records/feature';
import { useText } from '@/state/language';
import { Section } from '@/ui/page';
import { StatusLines } from './StatusLines';

const shownMax = 8;

/** Lists the newest changes that affect an asset, with a link to all of them. Renders nothing if there are none. */
export function AssetChanges({ record }: SectionProps) {
  const t = useText();
  const search = { view: 'all', sort: '-createdAt', filter: [`assets:${record.id}`] };
  const { data } = useQuery(queries.recordPage(['change'], { ...search, fields: ['-'] }, 0, shownMax));
  if (data === undefined || data.total === 0) return null;
  return (
    <Section
      title={t.navigation.changes}
      hint={data.total}
      action={
        <Link to="/changes" search={search}>
          {t.tickets.work.seeAll({ count: data.total })}
        </Link>
      }
    >
      <StatusLines records={data.rows} label={t.navigation.changes} />
    </Section>
  );
}

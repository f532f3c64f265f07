import type { PhoneInspection } from '@/bridge/api.gen';
import { dayOf } from '@/lib/days';
import { DueDay } from '@/records/inspections/DueDay';
import { useText } from '@/state/language';
import { useDataset } from '../datasets';
import { useUnsent } from '../outbox';
import { Inline, Row, Section } from './layout';
import { LongList } from './LongList';

const seriesOf = ({ plan, asset }: PhoneInspection) => plan + asset;

/** Returns the next inspection of each asset and plan. One that was finished on this phone also stands for the dates that it has passed. */
export function useInspections(): PhoneInspection[] {
  const all = useDataset('inspections')?.inspections ?? [];
  const finished = new Map(useUnsent('inspect').map(({ record, at }) => [record, dayOf(new Date(at))]));
  const doneOn = new Map(all.filter(({ id }) => finished.has(id)).map((one) => [seriesOf(one), finished.get(one.id)]));
  const seen = new Set<string>();
  return all.filter((one) => {
    const series = seriesOf(one);
    const isDone = finished.has(one.id) || (one.due ?? '9') <= (doneOn.get(series) ?? '');
    return !isDone && !seen.has(series) && seen.add(series);
  });
}

export function InspectionRows({ inspections }: { inspections: readonly PhoneInspection[] }) {
  return (
    <LongList items={inspections}>
      {({ id, title, location, tag, due }) => (
        <Row key={id} href={`/inspections/${id}`} title={title}>
          <span>{[location, tag].filter(Boolean).join(' · ')}</span>
          <Inline>
            <DueDay day={due} />
          </Inline>
        </Row>
      )}
    </LongList>
  );
}

/** Lists an asset's open inspections, if it has any. */
export function AssetInspections({ asset }: { asset: string }) {
  const t = useText();
  const inspections = useInspections().filter((one) => one.asset === asset);
  if (inspections.length === 0) return null;
  return (
    <Section title={t.maintenance.inspections}>
      <InspectionRows inspections={inspections} />
    </Section>
  );
}

import { IconCircleCheck } from '@tabler/icons-react';
import type { PhoneInspection } from '@/bridge/api.gen';
import { dayOf } from '@/lib/days';
import { formatIsoDay } from '@/lib/time';
import { DueDay } from '@/records/inspections/DueDay';
import { useNow } from '@/state/clock';
import { useLanguage, useText } from '@/state/language';
import { ToneBadge } from '@/ui/badges';
import { useDataset } from '../datasets';
import { useUnsent } from '../outbox';
import { Inline, Row, Section } from './layout';
import { LongList } from './LongList';

const seriesOf = ({ plan, asset }: PhoneInspection) => plan + asset;

/** Returns the open inspections, each with its last inspection and meter reading, which may still be in the outbox. */
export function useKnownInspections(): PhoneInspection[] {
  const all = useDataset('inspections')?.inspections ?? [];
  const times = new Map<string, string>();
  const readings = new Map<string, number>();
  for (const { record, at, input } of useUnsent('inspect')) {
    const done = all.find(({ id }) => id === record);
    const reading = input.answers['meter']?.value;
    if (done) times.set(seriesOf(done), at);
    if (done && reading !== undefined) readings.set(done.asset, Number(reading));
  }
  return all.map((one) => {
    const [lastInspected, reading] = [times.get(seriesOf(one)), readings.get(one.asset)];
    return {
      ...one,
      ...(lastInspected !== undefined && { lastInspected }),
      ...(one.meter && reading !== undefined && { meter: { ...one.meter, reading } }),
    };
  });
}

/** Says when an asset was last inspected under a plan, so that its next inspection is not taken for one that was missed. */
export function LastInspected({ at }: { at: string | undefined }) {
  const t = useText();
  const language = useLanguage();
  const today = dayOf(useNow());
  if (at === undefined) return null;
  const day = dayOf(new Date(at));
  if (day >= today) return <ToneBadge tone="good" icon={IconCircleCheck} label={t.maintenance.inspectedToday} />;
  return <span className="muted">{t.maintenance.lastInspected({ day: formatIsoDay(day, language) })}</span>;
}

/** Returns the next inspection of each asset and plan. One that was finished on this phone also stands for the dates that it has passed. */
export function useInspections(): PhoneInspection[] {
  const all = useKnownInspections();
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
      {({ id, title, location, tag, due, lastInspected }) => (
        <Row key={id} href={`/inspections/${id}`} title={title}>
          <span>{[location, tag].filter(Boolean).join(' · ')}</span>
          <Inline>
            <DueDay day={due} />
            <LastInspected at={lastInspected} />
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

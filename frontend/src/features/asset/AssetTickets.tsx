import { useQuery } from '@tanstack/react-query';
import { queries } from '@/bridge/queries';
import { useText } from '@/state/language';
import type { SectionProps } from '@/records/feature';
import { Section } from '@/ui/page';
import { StatusLines } from './StatusLines';

const ticketKinds: readonly string[] = ['incident', 'request', 'problem'];

/** Lists the incidents, requests and problems linked to an asset, open ones first. */
export function AssetTickets({ record }: SectionProps) {
  const t = useText();
  const { data } = useQuery(queries.links(record.id));
  if (data === undefined) return null;
  const found = data.links.map((link) => link.record).filter((other) => ticketKinds.includes(other.kind));
  const isFinished = ({ statusPhase }: (typeof found)[number]) =>
    statusPhase === 'closed' || statusPhase === 'resolved';
  const sorted = [...found.filter((ticket) => !isFinished(ticket)), ...found.filter(isFinished)];
  return (
    <Section title={t.assets.tickets} hint={sorted.length === 0 ? undefined : sorted.length}>
      {sorted.length === 0 ? (
        <p className="faint">{t.assets.noTickets}</p>
      ) : (
        <StatusLines records={sorted} label={t.assets.tickets} />
      )}
    </Section>
  );
}

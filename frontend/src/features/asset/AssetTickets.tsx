import { useQuery } from '@tanstack/react-query';
import { queries } from '@/bridge/queries';
import { useText } from '@/state/language';
import type { SectionProps } from '@/records/feature';
import { numberOf, RecordLink } from '@/records/links';
import { StatusMark } from '@/ui/badges';
import { Section } from '@/ui/page';
import classes from './asset.module.css';

const reports: readonly string[] = ['incident', 'request', 'problem'];

/** What was reported about an asset, and what is behind it: the tickets and problems that it is linked with, open ones first. */
export function Reported({ record }: SectionProps) {
  const t = useText();
  const { data } = useQuery(queries.links(record.id));
  if (data === undefined) return null;
  const found = data.links.map((link) => link.record).filter((other) => reports.includes(other.kind));
  const isOver = ({ statusPhase }: (typeof found)[number]) => statusPhase === 'closed' || statusPhase === 'resolved';
  const lines = [...found.filter((one) => !isOver(one)), ...found.filter(isOver)];
  return (
    <Section title={t.assets.tickets} hint={lines.length === 0 ? undefined : lines.length}>
      {lines.length === 0 ? (
        <p className="faint">{t.assets.noTickets}</p>
      ) : (
        <ul className={classes.lines} aria-label={t.assets.tickets}>
          {lines.map((one) => (
            <li key={one.id}>
              <span className="num muted">{numberOf(one)}</span>
              <RecordLink record={one} className="ellipsis" />
              <StatusMark status={one.status ?? ''} label={one.statusLabel ?? ''} phase={one.statusPhase ?? ''} />
            </li>
          ))}
        </ul>
      )}
    </Section>
  );
}

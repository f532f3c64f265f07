import { IconAlertTriangle } from '@tabler/icons-react';
import { useQuery } from '@tanstack/react-query';
import { continuityQueries } from '@/bridge/continuity';
import type { ObjectiveConflict } from '@/bridge/api.gen';
import { formatDurationMinutes } from '@/lib/time';
import { useText } from '@/state/language';
import shared from '@/ui/area.module.css';
import type { SectionProps } from '@/records/feature';
import { Table } from '@/ui/Table';
import { RecordLink } from '@/records/links';
import { Section } from '@/ui/page';
import { ShowMore, useShowMore } from '@/ui/ShowMore';
import { ImpactGrid } from './ImpactGrid';

/** Shows a business impact analysis: an editable grid of an outage's impact over time, the dependencies, and conflicting RTOs and RPOs. */
export function ImpactAnalysis({ record, edits }: SectionProps) {
  const t = useText();
  const { needs = [], contradictions = [] } = useQuery(continuityQueries.analysis(record.id)).data ?? {};
  const paging = useShowMore(needs, 15);
  return (
    <div>
      <ImpactGrid record={record} edits={edits} />
      <Contradictions conflicts={contradictions} />
      <Section title={t.continuity.dependencies}>
        {needs.length === 0 ? (
          <span className="muted">{t.continuity.noDependencies}</span>
        ) : (
          <Table
            scrollable
            label={t.continuity.dependencies}
            columns={[{ label: t.common.name }, { label: 'RTO', numeric: true }, { label: 'RPO', numeric: true }]}
            rows={paging.shown.map(({ record: needed, rto, rpo }) => ({
              key: needed.id,
              cells: [
                <RecordLink key="needed" record={needed} />,
                rto === 0 ? '–' : formatDurationMinutes(t, rto),
                rpo === undefined ? '–' : formatDurationMinutes(t, rpo),
              ],
            }))}
          />
        )}
        <ShowMore state={paging} />
      </Section>
    </div>
  );
}

/** Lists the impact analyses whose RTO or RPO conflicts with a dependency or with their impact over time. Hidden if there are none. */
export function Contradictions({ conflicts }: { conflicts: readonly ObjectiveConflict[] }) {
  const t = useText();
  const paging = useShowMore(conflicts, 10);
  if (conflicts.length === 0) return null;
  return (
    <Section title={t.continuity.contradictions} hint={conflicts.length}>
      <ul className={shared.lines}>
        {paging.shown.map(({ kind, analysis, on, wanted, promised }) => (
          <li key={[kind, analysis.id, on?.id].join()}>
            <IconAlertTriangle size={16} stroke={1.5} color="var(--hf-risk)" aria-hidden />
            <span className={shared.wide}>
              <RecordLink record={analysis} />{' '}
              {t.continuity.contradiction[kind]({
                required: formatDurationMinutes(t, wanted),
                provided: formatDurationMinutes(t, promised),
                dependency: on?.title ?? '',
              })}
            </span>
          </li>
        ))}
      </ul>
      <ShowMore state={paging} />
    </Section>
  );
}

import type { OutageView, ServiceStatus } from '@/bridge/api.gen';
import { formatLocale } from '@/lib/i18n';
import { formatDateTime, formatDurationMinutes } from '@/lib/time';
import { formatPercentages } from '@/lib/numbers';
import { useLanguage, useText } from '@/state/language';
import { Table } from '@/ui/Table';
import { RecordLink } from '@/records/links';
import { Section } from '@/ui/page';
import { ShowMore, useShowMore } from '@/ui/ShowMore';
import { entryKey } from './entryKey';
import { ExtentBadge } from './ExtentBadge';

/** Lists each service's current status, availability, number of outages, downtime and MTTR. */
export function Availability({ services }: { services: readonly ServiceStatus[] }) {
  const t = useText();
  const messages = t.serviceStatus;
  const language = useLanguage();
  if (services.length === 0) return <span className="muted">{messages.noServices}</span>;
  return (
    <Table
      scrollable
      label={messages.availability}
      columns={[
        { label: t.continuity.service },
        { label: messages.now },
        ...[messages.availability, messages.failures, messages.down, messages.mttr].map((label) => ({
          label,
          numeric: true as const,
        })),
      ]}
      rows={services.map(({ service, extent, availability, failures, down, mttr }) => ({
        key: service.id,
        cells: [
          <RecordLink key="service" record={service} />,
          <ExtentBadge key="extent" extent={extent} />,
          availability === undefined
            ? '–'
            : formatPercentages(
                `${availability.toLocaleString(formatLocale(language), { minimumFractionDigits: availability === 100 ? 0 : 1 })}%`,
                language,
              ),
          failures,
          ...[down, mttr].map((minutes) => (failures === 0 ? '–' : formatDurationMinutes(t, minutes))),
        ],
      }))}
    />
  );
}

/** Lists past outages with their services, extent, start and duration. Renders nothing if there are none. */
export function PastOutages({ outages }: { outages: readonly OutageView[] }) {
  const t = useText();
  const language = useLanguage();
  const paging = useShowMore(outages, 20);
  if (outages.length === 0) return null;
  return (
    <Section title={t.serviceStatus.past} hint={t.serviceStatus.pastHint}>
      <Table
        scrollable
        label={t.serviceStatus.past}
        columns={[
          { label: t.fields.title },
          { label: t.fields.services },
          { label: t.fields.extent },
          { label: t.fields.start },
          { label: t.serviceStatus.duration, numeric: true },
        ]}
        rows={paging.shown.map(({ outage, services, extent, start, end = start }) => ({
          key: entryKey({ outage, services }),
          cells: [
            <RecordLink key="outage" record={outage} />,
            services.map(({ title }) => title).join(', '),
            t.serviceStatus.extents[extent],
            formatDateTime(new Date(start), language),
            formatDurationMinutes(t, Math.round((Date.parse(end) - Date.parse(start)) / 60_000)),
          ],
        }))}
      />
      <ShowMore state={paging} />
    </Section>
  );
}

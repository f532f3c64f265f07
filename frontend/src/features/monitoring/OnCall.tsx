import { IconPhoneCall } from '@tabler/icons-react';
import { useQuery } from '@tanstack/react-query';
import { connectionQueries } from '@/bridge/connections';
import type { ShiftView } from '@/bridge/api.gen';
import { formatLocale } from '@/lib/i18n';
import { formatDateTime } from '@/lib/time';
import { useLanguage, useText } from '@/state/language';
import { AreaPage } from '@/ui/area';
import type { SectionProps } from '@/records/feature';
import { Table } from '@/ui/Table';
import { RecordLink } from '@/records/links';
import { Section } from '@/ui/page';
import { ShowMore, useShowMore } from '@/ui/ShowMore';
import { NewButton } from '@/records/page/NewButton';
import { fieldNamed } from '@/records/page/RecordPage';
import { Empty, Loaded } from '@/ui/states';
import { MonitoringNav } from './MonitoringNav';

/** Shows each rota's escalation chain and shifts, and any gaps or overlaps, with buttons to create a rota or a shift cover. */
export function OnCallScreen() {
  const messages = useText().notifications;
  const query = useQuery(connectionQueries.onCall());
  return (
    <AreaPage
      title={messages.onCall}
      nav={<MonitoringNav />}
      actions={
        <>
          <NewButton kind="rota_cover" />
          <NewButton kind="rota" primary />
        </>
      }
    >
      <Loaded query={query}>
        {({ rotas, gaps, overlaps }) =>
          rotas.length === 0 ? (
            <Empty icon={IconPhoneCall} title={messages.noRota} hint={messages.noRotaHint} />
          ) : (
            <>
              {rotas.map(({ rota, chain, shifts }) => (
                <Section
                  key={rota.id}
                  title={rota.title}
                  action={<RecordLink record={rota}>{messages.open}</RecordLink>}
                  hint={
                    chain.length === 0
                      ? messages.nobody
                      : messages.chain({ names: chain.map(({ title }) => title).join(' → ') })
                  }
                >
                  <ShiftTable title={rota.title} shifts={shifts} />
                </Section>
              ))}
              {gaps.length > 0 && (
                <Section title={messages.gaps}>
                  <ShiftTable title={messages.gaps} shifts={gaps} />
                </Section>
              )}
              {overlaps.length > 0 && (
                <Section title={messages.overlaps}>
                  <ShiftTable title={messages.overlaps} shifts={overlaps} />
                </Section>
              )}
            </>
          )
        }
      </Loaded>
    </AreaPage>
  );
}

/** Shows one rota's shifts, with a warning if they are computed in another time zone than the one that the rota names. */
export function RotaShifts({ record }: SectionProps) {
  const messages = useText().notifications;
  const schedule = useQuery(connectionQueries.onCall()).data?.rotas.find(({ rota }) => rota.id === record.id);
  if (schedule === undefined) return null;
  return (
    <Section title={messages.shifts}>
      {schedule.zone !== fieldNamed(record, 'zone')?.value && <p role="alert">{messages.wrongZone}</p>}
      <ShiftTable title={schedule.rota.title} shifts={schedule.shifts} />
    </Section>
  );
}

const hourMs = 3_600_000;

/** Lists shifts with their start, end, person and length in hours, seven at a time. */
function ShiftTable({ title, shifts }: { title: string; shifts: readonly ShiftView[] }) {
  const t = useText();
  const language = useLanguage();
  const paging = useShowMore(shifts, 7);
  return (
    <>
      <Table
        scrollable
        label={`${title}: ${t.notifications.shifts}`}
        columns={[
          { label: t.fields.start },
          { label: t.fields.end },
          { label: t.fields.person },
          { label: t.notifications.hours, numeric: true },
        ]}
        rows={paging.shown.map(({ person, start, end }) => ({
          key: start + end,
          cells: [
            formatDateTime(new Date(start), language),
            formatDateTime(new Date(end), language),
            person?.title ?? '–',
            ((Date.parse(end) - Date.parse(start)) / hourMs).toLocaleString(formatLocale(language), {
              maximumFractionDigits: 1,
            }),
          ],
        }))}
      />
      <ShowMore state={paging} />
    </>
  );
}

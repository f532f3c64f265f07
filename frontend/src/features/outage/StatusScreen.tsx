import { Button, Group, Stack } from '@mantine/core';
import { IconCheck } from '@tabler/icons-react';
import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import { useState } from 'react';
import { continuityFiles, continuityQueries } from '@/bridge/continuity';
import type { OutageView } from '@/bridge/api.gen';
import { queries } from '@/bridge/queries';
import { formatClockTime } from '@/lib/time';
import { useNow } from '@/state/clock';
import { useRecordEdits } from '@/state/edits';
import { useLanguage, useText } from '@/state/language';
import shared from '@/ui/area.module.css';
import { ContinuityPage } from '@/entities/continuity/ContinuityNav';
import { MetricSummary } from '@/entities/reports/MetricSummary';
import { Html } from '@/records/Html';
import { mayCreate, useKind } from '@/records/kinds';
import { RecordLink } from '@/records/links';
import { ToneBadge } from '@/ui/badges';
import { CopyTextButton } from '@/ui/CopyTextButton';
import { Section } from '@/ui/page';
import { savePdf } from '@/records/pdf/savePdf';
import { fieldNamed } from '@/records/page/RecordPage';
import { Loaded } from '@/ui/states';
import { SegmentedControl } from '@/ui/SegmentedControl';
import { useSiteFocus } from '@/state/siteFocus';
import { ExtentBadge } from './ExtentBadge';
import { entryKey } from './entryKey';
import { Availability, PastOutages } from './History';
import { MailSubscription } from './MailSubscription';

const dayRanges = ['30', '90', '365'];

/**
 * Shows current, upcoming and past outages and each service's availability over a chosen period. The status can be exported as a web page
 * or a PDF notice, or copied as text to read on the phone. Permitted users can report an outage or end one.
 */
export function StatusScreen() {
  const t = useText();
  const messages = t.serviceStatus;
  const language = useLanguage();
  const [days, setDays] = useState('30');
  const site = useSiteFocus();
  const query = useQuery({
    ...continuityQueries.status(language, Number(days), site),
    placeholderData: keepPreviousData,
  });
  const canReport = mayCreate(useKind('outage'));
  const actions = (
    <>
      <Button
        variant="default"
        onClick={() => void savePdf(t, 'status', continuityFiles.statusPage(language, Number(days)), 'html')}
      >
        {messages.page}
      </Button>
      <Button variant="default" onClick={() => void savePdf(t, 'status', continuityFiles.statusPdf(language))}>
        {messages.savePdf}
      </Button>
      {canReport && (
        <Button component={Link} to="/continuity/status/new">
          {messages.report}
        </Button>
      )}
    </>
  );
  return (
    <ContinuityPage title={t.continuity.tabs.status} actions={actions}>
      <Loaded query={query}>
        {({ current, coming, past, services, text }) => (
          <>
            <Section title={messages.now} action={<MailSubscription />}>
              {current.length === 0 && <ToneBadge tone="good" icon={IconCheck} label={messages.noOutages} />}
              <ul className={shared.lines}>
                {current.map((outage) => (
                  <OutageItem
                    key={entryKey(outage)}
                    view={outage}
                    ongoing
                    mayEnd={canReport && outage.outage.kind === 'outage'}
                  />
                ))}
              </ul>
            </Section>
            {coming.length > 0 && (
              <Section title={messages.coming}>
                <ul className={shared.lines}>
                  {coming.map((outage) => (
                    <OutageItem key={outage.outage.id} view={outage} ongoing={false} mayEnd={false} />
                  ))}
                </ul>
              </Section>
            )}
            <Section
              title={messages.services}
              hint={messages.serviceHoursOnly}
              action={
                <SegmentedControl
                  size="xs"
                  aria-label={messages.span}
                  data={dayRanges.map((value) => ({ value, label: messages.days({ days: value }) }))}
                  value={days}
                  onChange={setDays}
                  style={{ marginLeft: 'auto' }}
                />
              }
            >
              <Availability services={services} />
            </Section>
            <Section
              title={messages.announcement}
              action={<CopyTextButton size="compact-sm" value={text} label={messages.copy} />}
            >
              <p className={shared.said}>{text}</p>
            </Section>
            <PastOutages outages={past} />
          </>
        )}
      </Loaded>
    </ContinuityPage>
  );
}

/** Shows a current or planned outage with its messages and times. If `mayEnd` is set, a button ends it now. */
function OutageItem({ view, ongoing, mayEnd }: { view: OutageView; ongoing: boolean; mayEnd: boolean }) {
  const t = useText();
  const messages = t.serviceStatus;
  const language = useLanguage();
  const now = useNow();
  const edits = useRecordEdits(view.outage.id);
  const record = useQuery({ ...queries.basicRecord(view.outage.id), enabled: mayEnd }).data;
  const end = record && fieldNamed(record, 'end');
  const services = view.services.map(({ title }) => title).join(', ');
  const timeMetric = (label: string, at: string | undefined) => ({
    label,
    value: at === undefined ? messages.unknown : formatClockTime(new Date(at), now, language),
    bad: at !== undefined && new Date(at) < now,
  });
  return (
    <li>
      <Stack gap={4} className={shared.wide}>
        <Group gap="xs">
          <ExtentBadge extent={view.extent} />
          <RecordLink record={view.outage} />
        </Group>
        {services !== view.outage.title && <span className="muted">{services}</span>}
        {view.sites !== undefined && (
          <b>{t.sites.onlyAt({ sites: view.sites.map(({ title }) => title).join(', ') })}</b>
        )}
        <OutageMessages view={view} />
        {view.merged !== undefined && (
          <Group gap="xs">
            <span className="muted">{messages.alsoReported}</span>
            {view.merged.map((other) => (
              <RecordLink key={other.id} record={other} />
            ))}
          </Group>
        )}
        <MetricSummary
          metrics={[
            { ...timeMetric(ongoing ? messages.since : t.fields.start, view.start), bad: false },
            timeMetric(messages.until, view.expected),
            timeMetric(messages.next, view.nextUpdate),
          ]}
        />
      </Stack>
      {mayEnd && end !== undefined && (
        <Button variant="default" onClick={() => void edits.setField(end, end, new Date().toISOString())}>
          {messages.endOutage}
        </Button>
      )}
    </li>
  );
}

/** Shows an outage's messages with their times, newest first. The current message stands alone if its history is not on this device. */
function OutageMessages({ view }: { view: OutageView }) {
  const t = useText();
  const language = useLanguage();
  const now = useNow();
  if (view.updates === undefined) return <Html html={view.html} />;
  return view.updates.map(({ at, html }, i) => (
    <div key={i}>
      <time className="muted" dateTime={at}>
        {t.serviceStatus.posted({ time: formatClockTime(new Date(at), now, language) })}
      </time>
      <Html html={html} />
    </div>
  ));
}

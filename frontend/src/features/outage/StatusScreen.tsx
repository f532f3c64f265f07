import { Button, CopyButton, Group, SegmentedControl, Stack } from '@mantine/core';
import { IconCheck } from '@tabler/icons-react';
import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import { useState } from 'react';
import { continuityFiles, continuityQueries } from '@/bridge/continuity';
import type { OutageView } from '@/bridge/api.gen';
import { queries } from '@/bridge/queries';
import { clockTime } from '@/lib/time';
import { useNow } from '@/state/clock';
import { useRecordEdits } from '@/state/edits';
import { useLanguage, useText } from '@/state/language';
import shared from '@/ui/area.module.css';
import { ContinuityPage } from '@/entities/continuity/ContinuityNav';
import { Figures } from '@/entities/reports/MetricSummary';
import { Html } from '@/records/Html';
import { mayCreate, useKind } from '@/records/kinds';
import { RecordLink } from '@/records/links';
import { Mark } from '@/ui/badges';
import { Section } from '@/ui/page';
import { savePaper } from '@/records/pdf/savePdf';
import { fieldNamed } from '@/records/page/RecordPage';
import { Loaded } from '@/ui/states';
import { ExtentMark } from './ExtentBadge';
import { Availability, PastOutages } from './History';

const spans = ['30', '90', '365'];

/** What works, what does not, and the same for a web server, the door and the phone. */
export function StatusScreen() {
  const t = useText();
  const words = t.serviceStatus;
  const language = useLanguage();
  const [days, setDays] = useState('30');
  const query = useQuery({ ...continuityQueries.status(language, Number(days)), placeholderData: keepPreviousData });
  const may = mayCreate(useKind('outage'));
  const actions = (
    <>
      <Button
        variant="default"
        onClick={() => void savePaper(t, 'status', continuityFiles.statusPage(language, Number(days)), 'html')}
      >
        {words.page}
      </Button>
      <Button variant="default" onClick={() => void savePaper(t, 'status', continuityFiles.statusPdf(language))}>
        {words.paper}
      </Button>
      {may && (
        <Button component={Link} to="/continuity/status/new">
          {words.report}
        </Button>
      )}
    </>
  );
  return (
    <ContinuityPage title={t.continuity.ways.status} actions={actions}>
      <Loaded query={query}>
        {({ current, coming, past, services, text }) => (
          <>
            <Section title={words.now}>
              {current.length === 0 && <Mark tone="good" icon={IconCheck} label={words.allWell} />}
              <ul className={shared.lines}>
                {current.map((one) => (
                  <Outage
                    key={one.outage.id + one.outage.title}
                    one={one}
                    lasts
                    may={may && one.outage.kind === 'outage'}
                  />
                ))}
              </ul>
            </Section>
            {coming.length > 0 && (
              <Section title={words.coming}>
                <ul className={shared.lines}>
                  {coming.map((one) => (
                    <Outage key={one.outage.id} one={one} lasts={false} may={false} />
                  ))}
                </ul>
              </Section>
            )}
            <Section
              title={words.services}
              hint={words.agreedOnly}
              action={
                <SegmentedControl
                  ml="auto"
                  size="xs"
                  aria-label={words.span}
                  data={spans.map((value) => ({ value, label: words.days(value) }))}
                  value={days}
                  onChange={setDays}
                />
              }
            >
              <Availability services={services} />
            </Section>
            <Section
              title={words.passOn}
              action={
                <CopyButton value={text}>
                  {({ copied, copy }) => (
                    <Button size="compact-sm" variant="default" onClick={copy}>
                      {copied ? t.common.copied : words.copy}
                    </Button>
                  )}
                </CopyButton>
              }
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

function Outage({ one, lasts, may }: { one: OutageView; lasts: boolean; may: boolean }) {
  const t = useText();
  const words = t.serviceStatus;
  const language = useLanguage();
  const now = useNow();
  const edits = useRecordEdits(one.outage.id);
  const record = useQuery({ ...queries.basicRecord(one.outage.id), enabled: may }).data;
  const end = record && fieldNamed(record, 'end');
  const promised = (label: string, at: string | undefined) => ({
    label,
    value: at === undefined ? words.unknown : clockTime(new Date(at), now, language),
    bad: at !== undefined && new Date(at) < now,
  });
  return (
    <li>
      <Stack gap={4} className={shared.wide}>
        <Group gap="xs">
          <ExtentMark extent={one.extent} />
          <RecordLink record={one.outage} />
        </Group>
        <span className="muted">{one.services.map(({ title }) => title).join(', ')}</span>
        <Html html={one.html} />
        <Figures
          figures={[
            { ...promised(lasts ? words.since : t.fields.start, one.start), bad: false },
            promised(words.until, one.expected),
            promised(words.next, one.nextUpdate),
          ]}
        />
      </Stack>
      {may && end !== undefined && (
        <Button variant="default" onClick={() => void edits.setField(end, end, new Date().toISOString())}>
          {words.over}
        </Button>
      )}
    </li>
  );
}

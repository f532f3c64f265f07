import { Button } from '@mantine/core';
import { IconBellOff, IconBellRinging, IconPhoneCall } from '@tabler/icons-react';
import type { PhonePage } from '@/bridge/api.gen';
import type { Catalogue } from '@/lib/i18n';
import { useStore } from '@/lib/store';
import { useText } from '@/state/language';
import { PriorityBadge } from '@/ui/badges';
import { RelativeTime } from '@/ui/RelativeTime';
import { useDataset } from '../../datasets';
import { enqueue, useUnsent } from '../../outbox';
import { Card, Inline, Notice, RenderedText, Row, Rows, Section, TypedText, UnsentBadge } from '../../ui/layout';
import { CallButton } from './CallButton';
import { mergePages, type ShownPage } from './openPages';
import { markAnswered, usePushedPages } from './pushInbox';
import { isPushBroken } from './subscription';

/** Shows the person's open pages, and warns if pages are no longer pushed to this phone. */
export function PagesSection() {
  const t = useText();
  const { pages: downloaded = [], omitted = 0 } = useDataset('pages') ?? {};
  const pages = mergePages(downloaded, usePushedPages());
  const isBroken = useStore(isPushBroken);
  if (pages.length === 0 && !isBroken) return null;
  return (
    <Section title={t.pages.title}>
      {pages.map((page) => (
        <PageCard key={page.incident} page={page} isOnly={pages.length === 1} />
      ))}
      {omitted > 0 && <p>{t.pages.more({ count: omitted })}</p>}
      <Rows>
        {isBroken && <Row href="/more" icon={IconBellOff} title={t.phonePages.push.broken} />}
        {pages.length > 0 && <Row href="/on-call" icon={IconPhoneCall} title={t.notifications.onCall} />}
      </Rows>
    </Section>
  );
}

/** The button comes before the details, so that a long description does not push it off the screen. */
function PageCard({ page, isOnly }: { page: ShownPage; isOnly: boolean }) {
  const t = useText();
  const { downloaded, pushed } = page;
  return (
    <Card>
      <h3>{page.title}</h3>
      <Inline>
        {downloaded && <PriorityBadge priority={downloaded.priority} label={t.term(downloaded.priorityLabel)} filled />}
        <RelativeTime at={page.at} timed />
      </Inline>
      <Acknowledgement page={page} />
      <details open={isOnly}>
        <summary>{t.common.details}</summary>
        {downloaded ? (
          <IncidentFacts page={downloaded} />
        ) : (
          <TypedText>{[pushed?.text, pushed?.description].filter(Boolean).join('\n\n')}</TypedText>
        )}
      </details>
      <CallButton name={downloaded?.requester ?? ''} phone={downloaded?.requesterPhone} />
    </Card>
  );
}

function IncidentFacts({ page: { failure, escalatedFrom, service, requester, descriptionHtml } }: { page: PhonePage }) {
  const t = useText();
  return (
    <>
      {failure !== undefined && <p>{failure}</p>}
      {escalatedFrom !== undefined && <p>{t.phonePages.escalatedFrom({ name: escalatedFrom })}</p>}
      {service !== undefined && <p className="muted">{t.phonePages.service({ name: service })}</p>}
      {requester !== undefined && <p className="muted">{t.phonePages.requester({ name: requester })}</p>}
      <RenderedText html={descriptionHtml} />
    </>
  );
}

/** Offers to acknowledge a page, or says what has become of the acknowledgement. */
function Acknowledgement({ page }: { page: ShownPage }) {
  const t = useText();
  const action = useUnsent('acknowledge').find(({ record }) => record === page.incident);
  const acknowledge = async () => {
    const description = { record: page.incident, label: (t: Catalogue) => t.pages.acknowledge, subject: page.title };
    if (await enqueue('acknowledge', { ...description, input: { page: page.id }, isUrgent: true }))
      await markAnswered(page);
  };
  if (page.pushed?.isWithheld)
    return (
      <>
        <Notice tone="bad">{t.phonePages.withheld}</Notice>
        <Button variant="default" onClick={() => void markAnswered(page)}>
          {t.phonePages.hide}
        </Button>
      </>
    );
  if (action === undefined)
    return (
      <Button leftSection={<IconBellRinging size={20} aria-hidden />} onClick={() => void acknowledge()}>
        {t.pages.acknowledge}
      </Button>
    );
  if (action.state !== 'unsent') return <Notice tone="good">{t.pages.acknowledged}</Notice>;
  return (
    <Notice tone="risk">
      <Inline>
        <UnsentBadge />
      </Inline>
      {t.phonePages.unsent}
    </Notice>
  );
}

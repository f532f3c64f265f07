import { Button, Group } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import { useState } from 'react';
import { continuityFiles, continuityQueries } from '@/bridge/continuity';
import type { SyncStatus } from '@/bridge/api.gen';
import { queries } from '@/bridge/queries';
import { errorMessage, formatLocale } from '@/lib/i18n';
import { formatClockTime } from '@/lib/time';
import { useNow } from '@/state/clock';
import { useLanguage, useText } from '@/state/language';
import shared from '@/ui/area.module.css';
import { PlanList } from '@/entities/continuity/PlanList';
import { ContinuityPage } from '@/entities/continuity/ContinuityNav';
import { CreateForm } from '@/records/form/CreateForm';
import { Dialog } from '@/ui/Dialog';
import { useKind } from '@/records/kinds';
import { Section } from '@/ui/page';
import { savePdf } from '@/records/pdf/savePdf';
import { Loaded } from '@/ui/states';

/** Helps a site keep working while it cannot reach any node: the sync status, the local plans and paper ticket numbers. */
export function OfflineScreen() {
  const t = useText();
  const query = useQuery(queries.sync());
  return (
    <ContinuityPage title={t.continuity.tabs.cutOff}>
      <Loaded query={query}>{(status) => <ConnectivityStatus status={status} />}</Loaded>
      <Section title={t.offline.plans}>
        <PlanList thisSiteOnly />
      </Section>
      <PaperTicketNumbers />
    </ContinuityPage>
  );
}

/**
 * Shows which peers are reachable, since when the device has been offline and how many edits are not synced. When cut off, it links to the
 * recovery guide.
 */
function ConnectivityStatus({ status }: { status: SyncStatus }) {
  const t = useText();
  const language = useLanguage();
  const now = useNow();
  const time = (at: string) => formatClockTime(new Date(at), now, language);
  const describePeers = (connected: boolean) =>
    (status.peers ?? [])
      .filter((peer) => peer.connected === connected)
      .map(({ name, person, lastExchange }) =>
        [
          person?.title,
          name,
          !connected && typeof lastExchange === 'string' && t.offline.lastSeen({ time: time(lastExchange) }),
        ]
          .filter(Boolean)
          .join(', '),
      )
      .join(' · ') || t.common.none;
  const isOffline = status.state === 'cut_off' || status.state === 'paused';
  const since =
    typeof status.since === 'string' ? t.frame.outage.since({ time: time(status.since) }) : t.frame.outage.sinceUnknown;
  const facts = [
    [t.offline.unreachable, describePeers(false)],
    [t.offline.reachable, describePeers(true)],
    [
      t.offline.pending,
      <Link key="waiting" to="/sync">
        {status.waiting.toLocaleString(formatLocale(language))}
      </Link>,
    ],
    [t.offline.unavailable, t.offline.unavailableList],
  ] as const;
  const onlineHint = status.state === 'waiting' ? errorMessage(t, status.state, status.sentence) : t.offline.online;
  return (
    <Section title={t.offline.status} hint={isOffline ? since : onlineHint}>
      <ul className={shared.lines}>
        {facts.map(([name, value]) => (
          <li key={name}>
            <span className={`muted ${shared.name ?? ''}`}>{name}</span>
            <span className={shared.wide}>{value}</span>
          </li>
        ))}
      </ul>
      {status.state === 'cut_off' && (
        <p>
          {t.offline.lost}:{' '}
          <Link to="/manual/$name" params={{ name: 'emergency-rebuild-from-a-laptop' }}>
            {t.offline.recover}
          </Link>
        </p>
      )}
    </Section>
  );
}

/** Names who keeps the paper ticket numbers, exports them as a PDF, and opens a form that enters a paper slip as an incident. */
function PaperTicketNumbers() {
  const t = useText();
  const language = useLanguage();
  const keeper = useQuery(continuityQueries.numberKeeper()).data;
  const [entering, setEntering] = useState(false);
  const close = () => {
    setEntering(false);
  };
  const configuredFields = (useKind('incident').detail?.asked ?? []).filter((name) => name !== 'caller');
  const required = [...new Set(['paper_number', 'title', 'caller_name', ...configuredFields])];
  return (
    <Section title={t.offline.numbers} hint={t.offline.numbersHint}>
      {keeper !== undefined && (
        <p>{keeper.you ? t.offline.you : t.offline.keeper({ name: (keeper.person ?? keeper.device).title })}</p>
      )}
      <Group gap="xs" mt="xs">
        <Button variant="default" onClick={() => void savePdf(t, t.offline.numbers, continuityFiles.numbers(language))}>
          {t.offline.print}
        </Button>
        <Button
          variant="default"
          onClick={() => {
            setEntering(true);
          }}
        >
          {t.offline.enter}
        </Button>
      </Group>
      <Dialog opened={entering} onClose={close} title={t.offline.enter} size="lg">
        <CreateForm
          kind="incident"
          draftKey="paper-slip"
          fields={[...new Set([...required, 'description'])]}
          required={required}
          initial={{ channel: 'walk_in' }}
          submitLabel={t.record.create}
          onCreated={close}
          onBack={close}
        />
      </Dialog>
    </Section>
  );
}

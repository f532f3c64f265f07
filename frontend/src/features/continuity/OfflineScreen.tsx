import { Button, Group } from '@mantine/core';
import { useDisclosure } from '@mantine/hooks';
import { useQuery } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import { continuityFiles, continuityQueries } from '@/bridge/continuity';
import type { SyncStatus } from '@/bridge/api.gen';
import { queries } from '@/bridge/queries';
import { inBrowserSession } from '@/lib/browserSession';
import { errorMessage } from '@/lib/i18n';
import { formatClockTime } from '@/lib/time';
import { useNow } from '@/state/clock';
import { useLanguage, useText } from '@/state/language';
import { useOutageSentence } from '@/state/outage';
import shared from '@/ui/area.module.css';
import { PlanList } from '@/entities/continuity/PlanList';
import { ContinuityPage } from '@/entities/continuity/ContinuityNav';
import { CreateForm } from '@/records/form/CreateForm';
import { Dialog } from '@/ui/Dialog';
import { useKind } from '@/records/kinds';
import { Section } from '@/ui/page';
import { savePdf } from '@/records/pdf/savePdf';
import { Loaded } from '@/ui/states';
import { OutageCapabilities, OutageDelays, useOutageEffects } from './OutageEffects';

/** Helps a site keep working while it cannot reach any node: the sync status, the local plans, what is delayed, and paper ticket numbers. */
export function OfflineScreen() {
  const t = useText();
  const query = useQuery(queries.sync());
  // The advice for an outage concerns the device that runs the program, which in a browser session is the server.
  const isOutage = query.data?.outage !== undefined && !inBrowserSession();
  return (
    <ContinuityPage title={t.continuity.tabs.cutOff}>
      <Loaded query={query}>{(status) => <ConnectivityStatus status={status} />}</Loaded>
      {isOutage && <OutageDelays />}
      <Section title={t.offline.plans}>
        <PlanList thisSiteOnly />
      </Section>
      {!inBrowserSession() && <OutageCapabilities />}
      <PaperTicketNumbers isOutage={isOutage} />
    </ContinuityPage>
  );
}

/**
 * Shows which peers are connected, except revoked ones. During an outage it also shows its start and, unless the user
 * paused sync, a link to the recovery guide.
 */
function ConnectivityStatus({ status }: { status: SyncStatus }) {
  const t = useText();
  const language = useLanguage();
  const now = useNow();
  const outage = useOutageSentence();
  const time = (at: string) => formatClockTime(new Date(at), now, language);
  const revoked = useOutageEffects().data?.revoked ?? [];
  const peers = (status.peers ?? []).filter((peer) => !revoked.includes(peer.device));
  // While a node works, a missing connection to a laptop does not mean that the laptop is unreachable.
  const isRelayed = outage === undefined && peers.some((peer) => peer.connected && peer.role === 'node');
  const describePeers = (connected: boolean) =>
    peers
      .filter((peer) => peer.connected === connected)
      .map(({ name, person, lastExchange }) => {
        const device = person === undefined ? name : `${name} (${person.title})`;
        if (connected || isRelayed || typeof lastExchange !== 'string') return device;
        return `${device}, ${t.offline.lastSeen({ time: time(lastExchange) })}`;
      })
      .join(' · ') || t.common.none;
  const facts = [
    [t.offline.reachable, describePeers(true)],
    [isRelayed ? t.offline.indirect : t.offline.unreachable, describePeers(false)],
  ] as const;
  // A device that is its site's only node can work offline without an outage.
  const usualHint = status.state === 'paused' ? t.offline.paused : t.offline.online;
  const onlineHint = status.state === 'waiting' ? errorMessage(t, status.state, status.sentence) : usualHint;
  const hint = inBrowserSession()
    ? t.browserAccess.outageHint({ node: status.device.name })
    : (status.disk?.sentence ?? outage ?? onlineHint);
  return (
    <Section title={t.offline.status} hint={hint}>
      <ul className={shared.lines}>
        {facts.map(([name, value]) => (
          <li key={name}>
            <span className={`muted ${shared.name ?? ''}`}>{name}</span>
            <span className={shared.wide}>{value}</span>
          </li>
        ))}
      </ul>
      {isRelayed && <p className="muted">{t.offline.indirectHint}</p>}
      {status.outage !== undefined && status.outage.cause !== 'paused' && !inBrowserSession() && (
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

/**
 * Exports paper ticket numbers as a PDF, and opens a form that enters a paper slip as an incident. It names who issues the numbers only
 * during an outage, because the laptops that choose the issuer are not connected to each other otherwise.
 */
function PaperTicketNumbers({ isOutage }: { isOutage: boolean }) {
  const t = useText();
  const language = useLanguage();
  const keeper = useQuery(continuityQueries.numberKeeper()).data;
  const [entering, { open: startEntering, close }] = useDisclosure();
  const configuredFields = (useKind('incident').detail?.asked ?? []).filter((name) => name !== 'caller');
  const required = [...new Set(['paper_number', 'title', 'caller_name', ...configuredFields])];
  return (
    <Section title={t.offline.numbers} hint={t.offline.numbersHint}>
      {isOutage && keeper !== undefined && (
        <p>{keeper.you ? t.offline.you : t.offline.keeper({ name: (keeper.person ?? keeper.device).title })}</p>
      )}
      <Group gap="xs" mt="xs">
        <Button variant="default" onClick={() => void savePdf(t, t.offline.numbers, continuityFiles.numbers(language))}>
          {t.offline.print}
        </Button>
        <Button variant="default" onClick={startEntering}>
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

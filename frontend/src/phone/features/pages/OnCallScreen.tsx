import { Stack } from '@mantine/core';
import type { OnCallContact, PhoneRota } from '@/bridge/api.gen';
import { formatDateTime } from '@/lib/time';
import { useNow } from '@/state/clock';
import { useLanguage, useText } from '@/state/language';
import { useDataset, useSession } from '../../datasets';
import { Card, Notice, Section } from '../../ui/layout';
import { Screen } from '../../ui/Screen';
import { CallButton } from './CallButton';

const twoWeeksMs = 14 * 24 * 3_600_000;

/** Shows who is on call now and in the next two weeks. It goes by the clock, so handovers also take effect offline. */
export function OnCallScreen() {
  const t = useText();
  const language = useLanguage();
  const data = useDataset('on-call');
  const now = useNow().getTime() + (useSession()?.clockOffsetMs ?? 0);
  const until = Date.parse(data?.until ?? '');
  return (
    <Screen title={t.notifications.onCall} back="/more">
      {data === undefined && <p>{t.phone.neverSynced}</p>}
      {data?.rotas.length === 0 && <p>{t.notifications.noRota}</p>}
      {until < now + twoWeeksMs && (
        <Notice tone="risk">{t.phonePages.knownUntil({ time: formatDateTime(new Date(until), language) })}</Notice>
      )}
      {now < until && data?.rotas.map((rota) => <Schedule key={rota.id} rota={rota} now={now} />)}
    </Screen>
  );
}

function Schedule({ rota, now }: { rota: PhoneRota; now: number }) {
  const t = useText();
  const language = useLanguage();
  const format = (at: string) => formatDateTime(new Date(at), language);
  const shifts = rota.shifts.filter(({ start, end }) => Date.parse(end) > now && Date.parse(start) < now + twoWeeksMs);
  const current = shifts.find(({ start }) => Date.parse(start) <= now);
  const upcoming = shifts.filter((shift) => shift !== current);
  return (
    <Section title={rota.title}>
      {current ? (
        <Contact person={current.person} duty={t.phonePages.onCallUntil({ time: format(current.end) })} />
      ) : (
        <Notice tone="risk">{t.notifications.nobody}</Notice>
      )}
      {rota.fallback && <Contact person={rota.fallback} duty={t.phonePages.fallback} />}
      {upcoming.length > 0 && (
        <details>
          <summary>{t.phonePages.upcoming}</summary>
          <Stack gap="xs">
            {upcoming.map(({ person, start, end }) => (
              <Contact key={start} person={person} duty={`${format(start)} – ${format(end)}`} />
            ))}
          </Stack>
        </details>
      )}
    </Section>
  );
}

function Contact({ person: { id, name, phone }, duty }: { person: OnCallContact; duty: string }) {
  const t = useText();
  const isMe = useSession()?.person.id === id;
  return (
    <Card>
      <b>{isMe ? t.phonePages.you({ name }) : name}</b>
      <p>{duty}</p>
      {!isMe && <p className="muted">{phone ?? t.phonePages.noNumber}</p>}
      {!isMe && <CallButton name={name} phone={phone} />}
    </Card>
  );
}

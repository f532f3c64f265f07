import { Button } from '@mantine/core';
import { Link } from 'wouter';
import { useStore } from '@/lib/store';
import { useText } from '@/state/language';
import { CopyTextButton } from '@/ui/CopyTextButton';
import { stored } from '../database';
import { drafts, saveDraft } from '../drafts';
import { hasFailed, needsAttention } from '../outbox';
import { connection, isSyncing } from '../sync';
import { syncNow } from '../syncSchedule';
import { ActionCard, Discard } from '../ui/ActionCard';
import { Buttons, Card, Section, TypedText } from '../ui/layout';
import { Screen } from '../ui/Screen';
import { InstallationNotices } from './Notices';

/** Lists everything that exists only on this phone: actions that failed, actions that wait, and drafts. */
export function OutboxScreen() {
  const t = useText();
  const actions = useStore(stored).actions.filter(({ state }) => state !== 'committed');
  const unfinished = useStore(drafts);
  const isOffline = useStore(connection).state === 'offline';
  const isBusy = useStore(isSyncing);
  const groups = [
    { title: t.phone.notApplied, members: actions.filter(needsAttention) },
    { title: t.common.pending, members: actions.filter((action) => !hasFailed(action)) },
    { title: t.conflicts.settled, members: actions.filter(({ isSettled }) => isSettled) },
  ];
  return (
    <Screen title={t.phone.outbox} back="/">
      <InstallationNotices />
      {isOffline && <p>{t.phone.offlineHint}</p>}
      <Button onClick={() => void syncNow()} aria-busy={isBusy}>
        {isBusy ? t.phone.syncing : t.phone.syncNow}
      </Button>
      {actions.length === 0 && <p>{t.phone.outboxEmpty}</p>}
      {groups.map(
        ({ title, members }) =>
          members.length > 0 && (
            <Section key={title} title={title}>
              {members.map((action) => (
                <ActionCard key={action.id} action={action} />
              ))}
            </Section>
          ),
      )}
      {unfinished.length > 0 && (
        <Section title={t.phone.drafts}>
          {unfinished.map(({ key, text, value = text, screen, subject }) => (
            <Card key={key}>
              <b>{subject}</b>
              <TypedText>{text}</TypedText>
              <Buttons>
                <Button variant="default" component={Link} href={screen}>
                  {t.common.open}
                </Button>
                {value === text && <CopyTextButton value={text} />}
                <Discard discard={() => saveDraft(key, '')} />
              </Buttons>
            </Card>
          ))}
        </Section>
      )}
    </Screen>
  );
}

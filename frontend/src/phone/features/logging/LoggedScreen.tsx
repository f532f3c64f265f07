import { IconForms } from '@tabler/icons-react';
import { useText } from '@/state/language';
import { StatusBadge, ToneBadge } from '@/ui/badges';
import { RelativeTime } from '@/ui/RelativeTime';
import { enteredText } from '../../assetLookup';
import { useDataset } from '../../datasets';
import { useUnsent } from '../../outbox';
import { Inline, Row, Rows, UnsentBadge } from '../../ui/layout';
import { PlainRow } from '../../ui/LongList';
import { Screen } from '../../ui/Screen';
import { LogButtons } from './LogButtons';

const useUnsentRecords = () => useUnsent('log-ticket', 'register-asset').toReversed();

/** The buttons for a new ticket and a new asset, and the way to those that were logged before. */
export function LoggingSection() {
  const t = useText();
  const hasUnsent = useUnsentRecords().length > 0;
  const [newest] = useDataset('logged')?.records ?? [];
  return (
    <>
      <LogButtons />
      {(hasUnsent || newest) && (
        <Rows>
          <Row href="/logged" title={t.phoneLogging.logged}>
            {hasUnsent && <UnsentBadge />}
          </Row>
        </Rows>
      )}
    </>
  );
}

/** Lists the tickets and assets that were logged on this phone, newest first. Those that the phone holds can be opened. */
export function LoggedScreen() {
  const t = useText();
  const unsent = useUnsentRecords();
  const records = useDataset('logged')?.records ?? [];
  const held = { jobs: useDataset('jobs')?.jobs, assets: useDataset('assets')?.assets };
  return (
    <Screen title={t.phoneLogging.logged} back="/">
      <LogButtons />
      <Rows>
        {unsent.map((action) => (
          <PlainRow key={action.id}>
            <b>{enteredText(action, 'title') ?? enteredText(action, 'name')}</b>
            <span>{action.subject}</span>
            <Inline>
              <RelativeTime at={action.at} timed />
              <UnsentBadge />
            </Inline>
          </PlainRow>
        ))}
        {records.map(({ id, kind, title, at, status, statusLabel = '', statusPhase = '', ...record }) => {
          const list = kind === 'asset' ? 'assets' : 'jobs';
          const facts = (
            <Inline>
              <span className="muted">{record.number ?? record.provisional}</span>
              {at !== undefined && <RelativeTime at={at} timed />}
              {status !== undefined && <StatusBadge status={status} label={statusLabel} phase={statusPhase} />}
              {record.incomplete === true && (
                <ToneBadge tone="risk" icon={IconForms} label={t.pendingEdits.incompleteTitle} />
              )}
            </Inline>
          );
          return held[list]?.some((other) => other.id === id) === true ? (
            <Row key={id} href={`/${list}/${id}`} title={title}>
              {facts}
            </Row>
          ) : (
            <PlainRow key={id}>
              <b>{record.placeholder === true ? t.phoneLogging.restricted : title}</b>
              {facts}
            </PlainRow>
          );
        })}
      </Rows>
    </Screen>
  );
}

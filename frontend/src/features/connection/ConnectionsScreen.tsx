import { useQuery } from '@tanstack/react-query';
import { connectionQueries } from '@/bridge/connections';
import type { ConnectionView } from '@/bridge/api.gen';
import { useText } from '@/state/language';
import { AreaPage, AreaNav } from '@/ui/area';
import shared from '@/ui/area.module.css';
import { useKind } from '@/records/kinds';
import { RecordLink } from '@/records/links';
import { Section } from '@/ui/page';
import { NewButton } from '@/records/page/NewButton';
import { Loaded } from '@/ui/states';
import { ConnectionJobs } from './ConnectionStatus';

/** Navigates between the connections overview, received mail and script tokens. */
export function ConnectionNav() {
  const t = useText();
  const kinds = [useKind('mail'), useKind('script_token')].map(({ list, texts }) => ({
    to: list.to,
    label: texts(t).plural,
  }));
  return (
    <AreaNav label={t.connections.title} links={[{ to: '/connections', label: t.connections.overview }, ...kinds]} />
  );
}

const connectionKinds = ['mailbox', 'portal', 'browser_access', 'directory', 'webhook', 'channel'] as const;

/** Returns the kinds that are listed in a kind's section. */
const kindsUnder = (kind: string) => (kind === 'directory' ? [kind, 'entra_directory', 'google_directory'] : [kind]);

/** Lists the mailboxes, portal, browser access, directories, webhooks and notification channels with their status. */
export function ConnectionsScreen() {
  const t = useText();
  const query = useQuery(connectionQueries.all());
  return (
    <AreaPage title={t.connections.title} nav={<ConnectionNav />}>
      <Loaded query={query}>
        {({ connections }) =>
          connectionKinds.map((kind) => (
            <ConnectionsOfKind
              key={kind}
              name={kind}
              all={connections.filter(({ connection }) => kindsUnder(kind).includes(connection.kind))}
            />
          ))
        }
      </Loaded>
    </AreaPage>
  );
}

/** Lists the connections of one kind with their status and a button to add one. The portal and browser access exist only once. */
function ConnectionsOfKind({ name, all }: { name: (typeof connectionKinds)[number]; all: readonly ConnectionView[] }) {
  const t = useText();
  const kind = useKind(name);
  return (
    <Section title={kind.texts(t).plural} hint={t.connections.hints[name]}>
      <ul className={shared.lines}>
        {all.map((view) => (
          <li key={view.connection.id}>
            <div className={shared.wide}>
              <RecordLink record={view.connection} />
            </div>
            <div className={shared.wide}>
              <ConnectionJobs view={view} />
            </div>
          </li>
        ))}
        {((name !== 'portal' && name !== 'browser_access') || all.length === 0) && (
          <li>
            {kindsUnder(name).map((one) => (
              <NewButton key={one} kind={one} />
            ))}
          </li>
        )}
      </ul>
    </Section>
  );
}

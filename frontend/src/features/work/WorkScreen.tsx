import { Button } from '@mantine/core';
import { IconCoffee } from '@tabler/icons-react';
import { useQuery } from '@tanstack/react-query';
import { Link, useNavigate } from '@tanstack/react-router';
import type { BuiltInView } from '@/lib/recordQuery';
import { draftsOf } from '@/state/drafts';
import { useText } from '@/state/language';
import { fixedNeighbours, rememberNeighbours } from '@/state/listMemory';
import { lazyComponents } from '@/records/lazyComponents';
import { ChecklistReminder } from '@/entities/checklist/ChecklistReminder';
import { Deferred } from '@/ui/Deferred';
import { Page, Section } from '@/ui/page';
import { Empty, Loaded, LoadingLines } from '@/ui/states';
import { TicketLines } from '@/entities/ticket/TicketLines';
import { ShiftNotes } from '@/entities/ticket/ShiftNotes';
import { usePrefetchedRows } from '@/records/list/usePrefetchedRows';
import { useWarmUpScreen } from '@/state/expectedScreen';
import { useSiteFocus } from '@/state/siteFocus';
import { ConflictingChanges } from './ConflictingChanges';
import { ShiftHandover } from './ShiftHandover';
import { MyMajorIncidents } from './MyMajorIncidents';
import { MyTasks } from './MyTasks';
import { SlaAtRisk } from './SlaAtRisk';
import classes from './work.module.css';
import { maxShown, myTicketsQuery, unassignedQuery, useIsWorkLoaded } from './workQueries';

const { InboxPreview, Reminders } = lazyComponents(() => import('./components'), { core: true });

/** The My work screen: everything that waits for the user, most urgent first. Pages are shown above it, in the frame's banner. */
export function WorkScreen() {
  const t = useText();
  const isLoaded = useIsWorkLoaded();
  return (
    <Page title={t.tickets.work.title} actions={<ShiftHandover />}>
      {isLoaded ? <Sections /> : <LoadingLines />}
    </Page>
  );
}

/** The sections of My work. Those that load their data later are below or beside the tickets, so that they move no row. */
function Sections() {
  const t = useText();
  const site = useSiteFocus();
  const mine = useQuery(myTicketsQuery(site));
  const unassigned = useQuery(unassignedQuery(site));
  const likely = [...(mine.data?.rows.slice(0, maxShown) ?? []), ...(unassigned.data?.rows ?? [])];
  useWarmUpScreen(likely[0] === undefined ? undefined : `/tickets/${likely[0].id}`);
  usePrefetchedRows('incident', likely);
  const navigate = useNavigate();
  return (
    <div className={classes.columns}>
      <div>
        <MyMajorIncidents />
        <ChecklistReminder />
        <ShiftNotes />
        <TicketDrafts />
        <SlaAtRisk />
        <Section
          title={t.tickets.work.due}
          hint={t.tickets.work.dueHint}
          action={<SeeAll view="mine" total={mine.data?.total ?? 0} />}
        >
          <Loaded query={mine}>
            {({ rows }) =>
              rows.length === 0 ? (
                <Empty
                  icon={IconCoffee}
                  title={t.tickets.work.nothing}
                  hint={t.tickets.work.nothingHint}
                  action={{ label: t.frame.newTicket, run: () => void navigate({ to: '/tickets/new' }), key: 'c' }}
                />
              ) : (
                <TicketLines
                  rows={rows}
                  label={t.tickets.work.due}
                  onOpen={() => {
                    rememberNeighbours(fixedNeighbours(rows.map((row) => row.id)));
                  }}
                  keyboard
                />
              )
            }
          </Loaded>
        </Section>
        <MyTasks />
        <ConflictingChanges />
        <Section
          title={t.tickets.work.unassigned}
          hint={t.tickets.work.unassignedHint}
          action={<SeeAll view="unassigned" total={unassigned.data?.total ?? 0} />}
        >
          <Loaded query={unassigned} lines={4}>
            {({ rows }) =>
              rows.length === 0 ? (
                <Empty compact title={t.tickets.work.queueEmpty} />
              ) : (
                <TicketLines
                  rows={rows}
                  label={t.tickets.work.unassigned}
                  onOpen={() => {
                    rememberNeighbours(fixedNeighbours(rows.map((row) => row.id)));
                  }}
                />
              )
            }
          </Loaded>
        </Section>
        <Deferred>
          <Reminders />
        </Deferred>
      </div>
      <aside className={classes.side}>
        <Deferred>
          <InboxPreview />
        </Deferred>
      </aside>
    </div>
  );
}

/** Links to a view of the ticket list with its total. Renders nothing for zero. */
function SeeAll({ view, total }: { view: BuiltInView; total: number }) {
  const t = useText();
  return total === 0 ? null : (
    <Link to="/tickets" search={{ view }}>
      {t.tickets.work.seeAll({ count: total })}
    </Link>
  );
}

/** Shows a notice for each unsent draft of a new ticket, with a button that opens the form for its kind. */
function TicketDrafts() {
  const t = useText();
  const navigate = useNavigate();
  const drafts = draftsOf('new-').filter(({ key }) => /^new-(incident|request)(\/|$)/.test(key));
  return drafts.map((draft) => (
    <div key={draft.key} className={classes.draft}>
      <span>{t.tickets.savedDraft}</span>
      <Button
        size="compact-xs"
        variant="light"
        onClick={() =>
          void navigate({ to: '/tickets/new', search: { kind: draft.key.slice('new-'.length).split('/')[0] } })
        }
      >
        {t.tickets.resume}
      </Button>
    </div>
  ));
}

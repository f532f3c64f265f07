import { Button } from '@mantine/core';
import { IconCoffee, IconCopy, IconGitMerge, IconHandStop } from '@tabler/icons-react';
import { useQuery } from '@tanstack/react-query';
import { Link, useNavigate } from '@tanstack/react-router';
import { queries } from '@/bridge/queries';
import type { BuiltInView } from '@/lib/recordQuery';
import { draftsOf } from '@/state/drafts';
import { useText } from '@/state/language';
import { fixedNeighbours, rememberNeighbours } from '@/state/listMemory';
import { fieldLabel } from '@/lib/i18n';
import { lazyComponents } from '@/records/lazyComponents';
import { RecordLink } from '@/records/links';
import { ChecklistReminder } from '@/entities/checklist/ChecklistReminder';
import { Deferred } from '@/ui/Deferred';
import { Page, Section } from '@/ui/page';
import { Empty, Loaded, LoadingLines } from '@/ui/states';
import { TicketLines } from '@/entities/ticket/TicketLines';
import { ShiftNotes } from '@/entities/ticket/ShiftNotes';
import { usePrefetchedRows } from '@/records/list/usePrefetchedRows';
import { useWarmUpScreen } from '@/state/expectedScreen';
import { Approvals } from './Approvals';
import { ConflictingChanges } from './ConflictingChanges';
import { ShiftHandover } from './ShiftHandover';
import { Mentions } from './Mentions';
import { MyMajorIncidents } from './MyMajorIncidents';
import { MyTasks } from './MyTasks';
import { SlaAtRisk } from './SlaAtRisk';
import classes from './work.module.css';
import { maxShown, myTicketsQuery, unassignedQuery, useIsWorkLoaded } from './workQueries';

const { RecentActivity, Reminders } = lazyComponents(() => import('./components'), { core: true });

const maxConflictsShown = 6;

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
  const mine = useQuery(myTicketsQuery);
  const unassigned = useQuery(unassignedQuery);
  const likely = [...(mine.data?.rows.slice(0, maxShown) ?? []), ...(unassigned.data?.rows ?? [])];
  useWarmUpScreen(likely[0] === undefined ? undefined : `/tickets/${likely[0].id}`);
  usePrefetchedRows('incident', likely);
  const navigate = useNavigate();
  return (
    <div className={classes.columns}>
      <div>
        <MyMajorIncidents />
        <Approvals />
        <ChecklistReminder />
        <SyncConflicts />
        <ShiftNotes />
        <TicketDrafts />
        <Mentions />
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
          <RecentActivity />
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

/**
 * Counts the user's sync conflicts and parked edits and lists the first six, with a link to the screen that resolves
 * them.
 */
function SyncConflicts() {
  const t = useText();
  const { data } = useQuery(queries.conflicts(true));
  const conflicts = data?.conflicts ?? [];
  const parked = data?.parked ?? [];
  const doubleWork = data?.doubleWork ?? [];
  if (conflicts.length + parked.length + doubleWork.length === 0) return null;
  const lines = [
    ...doubleWork.flatMap(({ id, records }) =>
      records.slice(0, 1).map((record) => ({ key: id, icon: IconCopy, record, words: t.doubleWork.title })),
    ),
    ...conflicts.map((item) => ({
      key: `${item.record.id}/${item.field}`,
      icon: IconGitMerge,
      record: item.record,
      words: t.tickets.work.conflict({ field: fieldLabel(t, item.label) }),
    })),
    ...parked.map((item) => ({
      key: item.edit,
      icon: IconHandStop,
      record: item.record,
      words: t.ticket.parkedEditTitle,
    })),
  ];
  return (
    <Section
      title={t.tickets.work.decisions}
      hint={lines.length}
      action={
        <Link to="/sync" search={{ tab: 'decisions' }}>
          {t.frame.short.decide}
        </Link>
      }
    >
      <ul className={classes.lines} aria-label={t.tickets.work.decisions}>
        {lines.slice(0, maxConflictsShown).map(({ key, icon: Picture, record, words }) => (
          <li key={key} className={classes.decision}>
            <Picture size={16} stroke={1.5} aria-hidden />
            <span className="num muted">{record.number ?? ''}</span>
            {record.kind === '' ? (
              <Link to="/sync" search={{ tab: 'decisions' }} className={classes.decisionTitle ?? ''}>
                {record.title || t.sync.decisions}
              </Link>
            ) : (
              <RecordLink record={record} className={classes.decisionTitle ?? ''} />
            )}
            <span className={classes.risk}>{words}</span>
          </li>
        ))}
      </ul>
    </Section>
  );
}

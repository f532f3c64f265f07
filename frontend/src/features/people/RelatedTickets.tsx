import { Link, useNavigate } from '@tanstack/react-router';
import { useText } from '@/state/language';
import { useMay } from '@/state/metadata';
import { useShortcuts } from '@/state/shortcuts';
import { TicketsOf } from '@/entities/ticket/FilteredTickets';

/** Writes down what this person calls about: by the link, or by the key that begins every ticket. */
function NewOfThem({ caller }: { caller: string }) {
  const t = useText();
  const navigate = useNavigate();
  const search = { caller };
  useShortcuts([
    {
      keys: 'c',
      label: t.frame.newTicket,
      group: 'everywhere',
      opens: 'new-ticket',
      run: () => void navigate({ to: '/tickets/new', search }),
    },
  ]);
  return (
    <Link to="/tickets/new" search={search}>
      {t.frame.newTicket}
    </Link>
  );
}

/** What a person called about and works on, or what a team has to do. */
export function TheirTickets({ kind, id }: { kind: 'person' | 'team'; id: string }) {
  const t = useText();
  const mayWrite = useMay('ticket.create');
  if (kind === 'team')
    return <TicketsOf title={t.people.tickets} nothing={t.people.noTickets} view="open" filter={{ team: [id] }} />;
  return (
    <>
      <TicketsOf
        title={t.people.called}
        nothing={t.people.calledNothing}
        view="all"
        filter={{ caller: [id] }}
        beside={mayWrite ? <NewOfThem caller={id} /> : undefined}
      />
      <TicketsOf title={t.people.worksOn} nothing={t.people.worksOnNothing} view="open" filter={{ assignee: [id] }} />
    </>
  );
}

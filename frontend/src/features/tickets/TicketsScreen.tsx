import { useNavigate } from '@tanstack/react-router';
import type { RecordRow } from '@/bridge/api.gen';
import type { TicketKind } from '@/bridge/ticketKinds';
import type { Catalogue, Language } from '@/lib/i18n';
import type { RecordQuery } from '@/lib/recordQuery';
import { ShiftNotes } from '@/entities/ticket/ShiftNotes';
import { namedColumns, type RecordColumn } from '@/records/list/columns';
import type { ListDefinition, ListLabels } from '@/records/list/listDefinition';
import { RecordsScreen } from '@/records/list/RecordsScreen';
import { requesterColumns } from './requesterColumns';

interface TicketsScreenProps {
  query: RecordQuery;
  onQuery: (query: RecordQuery) => void;
  title: string;
  /** Restricts the list to this kind. */
  only?: TicketKind;
}

/** Returns the columns of the ticket list: the built-in ones, the requester's, and one that tells incidents from requests. */
function ticketColumns(t: Catalogue, language: Language): RecordColumn[] {
  const kindLabel = (row: RecordRow) => (row.kind === 'request' ? t.tickets.request : t.tickets.incident);
  const kind: RecordColumn = {
    id: 'kind',
    label: t.tickets.kind,
    cellText: kindLabel,
    unsorted: true,
    cell: kindLabel,
  };
  return [
    ...namedColumns(t, language, ['number', 'title', 'status', 'priority']),
    ...requesterColumns(t),
    ...namedColumns(t, language, ['assignee', 'team', 'due']),
    // Hidden by default, which leaves the title enough room in a small window.
    ...namedColumns(t, language, ['changedAt', 'createdAt']).map((column) => ({ ...column, shown: false })),
    kind,
    ...namedColumns(t, language, ['category', 'site', 'service']),
  ];
}

const ticketListTexts = (t: Catalogue): Partial<ListLabels> => ({ ...t.tickets, newOne: t.frame.newTicket });

const tickets: ListDefinition = {
  kinds: ['incident', 'request'],
  address: '/tickets',
  name: 'tickets',
  columns: ticketColumns,
  labels: ticketListTexts,
  viewHeaders: { team: ShiftNotes },
};
const requests: ListDefinition = {
  ...tickets,
  kinds: ['request'],
  address: '/requests',
  labels: (t) => ({ ...t.tickets, newOne: t.newTicket.request, emptyHint: t.tickets.emptyRequestsHint }),
};

/** Lists the incidents and requests that match `query`, or only the requests, with an action that opens the form for a new ticket. */
export function TicketsScreen({ query, onQuery, title, only }: TicketsScreenProps) {
  const navigate = useNavigate();
  return (
    <RecordsScreen
      title={title}
      listing={only === 'request' ? requests : tickets}
      query={query}
      onQuery={onQuery}
      create={() => void navigate({ to: '/tickets/new', search: only === 'request' ? { kind: only } : {} })}
    />
  );
}

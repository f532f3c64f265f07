import { type FilterParams, readRecordQuery, type RecordQuery, recordParams } from './recordQuery';

/** The filters that have a dedicated parameter in ticket URLs. Each takes several values. */
const filterParams = {
  status: 'status',
  priority: 'priority',
  team: 'team',
  assignee: 'assignee',
  caller: 'caller',
  kind: 'kind',
  category: 'category',
  site: 'site',
  service: 'service',
  tag: 'tags',
  import: 'import',
} as const satisfies FilterParams;

export type TicketFilters = Partial<Record<keyof typeof filterParams, string[]>>;

/** Parses the ticket list's query from URL parameters. */
export const readTicketQuery = (params: Record<string, unknown>): RecordQuery => readRecordQuery(params, filterParams);

/** Returns the URL parameters of a ticket query, omitting defaults. */
export const ticketParams = (query: RecordQuery): Record<string, string | string[]> =>
  recordParams(query, filterParams);

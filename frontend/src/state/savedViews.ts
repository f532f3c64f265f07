import { useQuery, useQueryClient } from '@tanstack/react-query';
import { api } from '@/bridge/api';
import type { FieldValue, RecordRow, Ref } from '@/bridge/api.gen';
import type { Values } from '@/bridge/types';
import { keys } from '@/bridge/keys';
import { queries } from '@/bridge/queries';
import { newId } from '@/lib/ids';
import { serialiseFilters, readRecordQuery, type RecordQuery } from '@/lib/recordQuery';
import { mutationsFor } from './mutations';
import { saveEdit } from './edits';
import { useMyself } from './metadata';
import { toastError } from './toasts';

export type Audience = 'person' | 'team' | 'site';

/** A named list query for some kinds of record. */
export interface SavedView {
  id: string;
  title: string;
  kinds: readonly string[];
  for: Audience;
  team: string | null;
  teamName: string;
  /** Whether this is the list's default view. */
  usual: boolean;
  query: RecordQuery;
}

const kindName = 'view';

const textOf = (value: unknown): string => (typeof value === 'string' ? value : '');

/** Converts a stored view record to a SavedView. An unknown audience counts as personal. */
function readView({ id, title, team, values }: RecordRow): SavedView {
  const audience = textOf(values['for']);
  return {
    id,
    title,
    kinds: textOf(values['kinds']).split(' '),
    for: audience === 'team' || audience === 'site' ? audience : 'person',
    team: team?.id ?? null,
    teamName: team?.title ?? '',
    usual: values['usual'] === true,
    query: readRecordQuery({
      view: values['stand'],
      q: values['search'],
      sort: values['sort'],
      filter: values['filters'],
      as: values['shown'],
      by: values['by'],
      group: values['group'],
      columns: values['columns'],
      saved: id,
    }),
  };
}

/** The fields in which a view is stored. */
export function viewFields(view: Omit<SavedView, 'id' | 'teamName'>): Values {
  const { query } = view;
  return {
    title: view.title,
    kinds: view.kinds.join(' '),
    for: view.for,
    team: view.for === 'team' ? view.team : null,
    usual: view.usual,
    stand: query.view,
    search: query.q,
    sort: query.sort,
    filters: serialiseFilters(query.filters),
    shown: query.as ?? 'list',
    by: query.by ?? '',
    group: query.group ?? '',
    columns: (query.columns ?? []).join(' '),
  };
}

/** The user's own views and those shared with their teams or the site; undefined while loading. */
export function useSavedViews(): readonly SavedView[] | undefined {
  const me = useMyself();
  const rows = useQuery(queries.allRecords([kindName], { view: 'all', sort: 'title' })).data;
  const teams = useTeamsOf(me, rows?.some((row) => row.values['for'] === 'team') === true);
  return rows
    ?.filter((row) => row.values['for'] !== 'person' || row.createdBy?.id === me?.id)
    .filter((row) => row.values['for'] !== 'team' || (row.team !== null && teams.includes(row.team.id)))
    .map(readView);
}

/** Returns the ids of the person's own team and of the teams that list them as a member. Fetches only when `enabled`. */
function useTeamsOf(person: Ref | null, enabled: boolean): readonly string[] {
  const id = person?.id ?? '';
  const own = useQuery({ ...queries.basicRecord(id), enabled: enabled && id !== '' }).data?.fields;
  const teams = useQuery({
    ...queries.allRecords(['team'], { view: 'all', sort: 'title', fields: ['members'] }),
    enabled,
  }).data;
  const memberOf = (teams ?? []).filter(
    ({ values }) => Array.isArray(values['members']) && values['members'].includes(id),
  );
  return [textOf(own?.find((field) => field.name === 'team')?.value), ...memberOf.map((team) => team.id)];
}

export interface ViewEdits {
  /** Returns the new view's id, or null if saving failed. */
  create: (view: Omit<SavedView, 'id' | 'teamName'>) => Promise<string | null>;
  change: (id: string, view: Omit<SavedView, 'id' | 'teamName'>) => Promise<boolean>;
  remove: (id: string) => Promise<boolean>;
}

/** Returns functions that create, update and archive saved views. Failures are shown as toasts. */
export function useViewEdits(): ViewEdits {
  const client = useQueryClient();
  return {
    create: async (view) => {
      const set = Object.entries(viewFields(view)).filter(([, value]) => value !== '' && value !== null);
      try {
        const created = await api.create(kindName, { id: newId(), fields: Object.fromEntries(set) });
        await client.invalidateQueries({ queryKey: keys.listOf(kindName) });
        return created.id;
      } catch (error) {
        toastError(error);
        return null;
      }
    },
    change: async (id, view) => {
      try {
        const record = await api.record(id);
        const wanted = viewFields(view);
        const changes = record.fields.flatMap((field) => {
          const next: FieldValue | undefined = wanted[field.name];
          return next === undefined ? [] : mutationsFor(field, field, next);
        });
        return await saveEdit(client, id, 'edit', changes);
      } catch (error) {
        toastError(error);
        return false;
      }
    },
    remove: (id) => saveEdit(client, id, 'archive', [{ op: 'archive' }]),
  };
}

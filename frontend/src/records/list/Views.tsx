import { Button, Checkbox, Menu, TextInput } from '@mantine/core';
import { useInputState } from '@mantine/hooks';
import { IconCheck, IconChevronDown, IconPencil, IconPin, IconTrash } from '@tabler/icons-react';
import { useState } from 'react';
import {
  isUnmodifiedQuery,
  isSameQuery,
  noView,
  type RecordQuery,
  type ListDefaults,
  type BuiltInView,
  builtInViews,
  resetQuery,
} from '@/lib/recordQuery';
import type { KindDetail } from '@/bridge/api.gen';
import type { Catalogue } from '@/lib/i18n';
import { useText } from '@/state/language';
import { useMay } from '@/state/metadata';
import { usePinnedViews } from '@/state/pinnedViews';
import { type Audience, type SavedView, useViewEdits } from '@/state/savedViews';
import { toast } from '@/state/toasts';
import { Dialog } from '@/ui/Dialog';
import { RefInput } from '@/records/fields/RefInput';
import { SegmentedControl } from '@/ui/SegmentedControl';
import { DropdownMenu } from '@/ui/dropdowns';
import { Form, useForm } from '@/ui/Form';

/** Returns the label of a built-in view. */
export function viewName(t: Catalogue, kind: KindDetail | undefined, view: BuiltInView): string {
  // Records without states are never closed, so "open" means all.
  if (view === 'open' && kind?.states.length === 0) return t.tickets.all;
  const others: Partial<Record<BuiltInView, string>> = { team: t.tickets.myTeam, overdue: t.tickets.late };
  return others[view] ?? t.tickets[view];
}

/** Returns the built-in views that apply to a kind. For example, a location has no assignee and a person is never overdue. */
export function applicableViews(kind: KindDetail | undefined, start: ListDefaults): readonly BuiltInView[] {
  if (kind === undefined) return builtInViews;
  const hasStates = kind.states.length > 0;
  const hasAssignee = ['assignee', 'owner'].some((field) => kind.filters.includes(field));
  const applies: Partial<Record<BuiltInView, boolean>> = {
    open: hasStates || start.view === 'open',
    all: hasStates || start.view === 'all',
    mine: hasAssignee,
    unassigned: hasAssignee,
    team: kind.filters.includes('team'),
    overdue: kind.dates?.includes('due') === true,
  };
  return builtInViews.filter((view) => applies[view] !== false);
}

interface ViewsProps {
  kinds: readonly string[];
  kind: KindDetail | undefined;
  /** the list's initial view */
  start: ListDefaults;
  query: RecordQuery;
  onQuery: (query: RecordQuery) => void;
  /** switches to another view and discards unsaved modifications */
  onView: (query: RecordQuery) => void;
  views: readonly SavedView[];
  /** the current saved view, whether modified or not */
  currentView: SavedView | undefined;
  /** the visible columns, which are saved with a view */
  columns: readonly string[];
}

/**
 * The menu for switching between built-in views and saved personal, team and site views. It also saves the current
 * query and visible `columns` as a new view and, if permitted, updates, renames, shares or deletes the current one.
 * `onView` switches views and discards unsaved modifications; `start` holds the list's defaults.
 */
export function Views({ kinds, kind, start, query, onQuery, onView, views, currentView, columns }: ViewsProps) {
  const t = useText();
  const edits = useViewEdits();
  const [pins, togglePin] = usePinnedViews();
  const maySave = useMay('ticket.edit') || currentView?.for === 'person';
  const [dialog, setDialog] = useState<'new' | 'edit' | null>(null);
  const name = currentView?.title ?? viewName(t, kind, query.view);
  const changed = currentView !== undefined && !isSameQuery(query, currentView.query);
  const groups = [
    { label: t.records.view.mine, members: views.filter((view) => view.for === 'person') },
    ...[...new Set(views.filter((view) => view.for === 'team').map((view) => view.teamName))].map((team) => ({
      label: t.records.view.team({ team }),
      members: views.filter((view) => view.for === 'team' && view.teamName === team),
    })),
    { label: t.records.view.site, members: views.filter((view) => view.for === 'site') },
  ].filter(({ members }) => members.length > 0);
  const save = async (view: SavedView) => {
    const updated = { ...view, query: { ...query, ...(view.query.columns === undefined ? {} : { columns }) } };
    if (await edits.change(view.id, updated)) {
      toast({ tone: 'good', message: t.records.view.saved({ name: view.title }) });
      onView({ ...resetQuery(query, start), saved: view.id });
    }
  };
  const remove = async (view: SavedView) => {
    if (await edits.remove(view.id)) onView(resetQuery(query, start));
  };
  const shownName = changed ? `${name} · ${t.records.view.changed}` : name;
  return (
    <>
      <DropdownMenu
        position="bottom-start"
        button={
          <Button
            variant="subtle"
            color="gray"
            size="compact-sm"
            rightSection={<IconChevronDown size={14} stroke={1.5} aria-hidden />}
            aria-label={`${t.tickets.viewLabel}: ${shownName}`}
          >
            {shownName}
          </Button>
        }
      >
        <Menu.Dropdown mah="70vh" style={{ overflow: 'auto' }}>
          {applicableViews(kind, start).map((view) => (
            <Menu.Item
              key={view}
              onClick={() => {
                if (currentView === undefined) onQuery({ ...query, view });
                else onView({ ...resetQuery(query, start), view, saved: noView });
              }}
            >
              {viewName(t, kind, view)}
            </Menu.Item>
          ))}
          {groups.map(({ label, members }) => (
            <div key={label} role="group" aria-label={label}>
              <Menu.Label>{label}</Menu.Label>
              {members.map((view) => (
                <Menu.Item
                  key={view.id}
                  {...(view.id === currentView?.id
                    ? { rightSection: <IconCheck size={14} stroke={1.5} aria-hidden /> }
                    : {})}
                  onClick={() => {
                    onView({ ...resetQuery(query, start), saved: view.id });
                  }}
                >
                  {view.title}
                </Menu.Item>
              ))}
            </div>
          ))}
          <Menu.Divider />
          <Menu.Item
            onClick={() => {
              setDialog('new');
            }}
          >
            {currentView === undefined ? t.records.view.saveView : t.records.view.saveAs}
          </Menu.Item>
          {currentView !== undefined && (
            <Menu.Item
              leftSection={<IconPin size={14} stroke={1.5} aria-hidden />}
              onClick={() => {
                togglePin({ id: currentView.id, path: location.pathname });
              }}
            >
              {pins.some(({ id }) => id === currentView.id) ? t.records.view.unpin : t.records.view.pin}
            </Menu.Item>
          )}
          {currentView !== undefined && maySave && (
            <>
              <Menu.Item
                leftSection={<IconPencil size={14} stroke={1.5} aria-hidden />}
                onClick={() => {
                  setDialog('edit');
                }}
              >
                {t.records.view.edit}
              </Menu.Item>
              <Menu.Item
                leftSection={<IconTrash size={14} stroke={1.5} aria-hidden />}
                onClick={() => void remove(currentView)}
              >
                {t.records.view.remove}
              </Menu.Item>
            </>
          )}
        </Menu.Dropdown>
      </DropdownMenu>
      {changed && maySave && (
        <Button size="compact-sm" variant="light" onClick={() => void save(currentView)}>
          {t.records.view.save}
        </Button>
      )}
      {(changed || (currentView === undefined && !isUnmodifiedQuery(query, start))) && (
        <Button
          size="compact-sm"
          variant="subtle"
          onClick={() => {
            setDialog('new');
          }}
        >
          {changed ? t.records.view.saveAs : t.records.view.saveView}
        </Button>
      )}
      <Dialog
        opened={dialog !== null}
        onClose={() => {
          setDialog(null);
        }}
        title={t.records.view.title}
        size="sm"
      >
        <ViewForm
          view={dialog === 'edit' ? currentView : undefined}
          submit={async (settings) => {
            const view = { ...settings, kinds, query: { ...query, columns } };
            const stored =
              dialog === 'edit' && currentView !== undefined
                ? (await edits.change(currentView.id, { ...view, query: currentView.query })) && currentView.id
                : await edits.create(view);
            if (stored === null || stored === false) return;
            setDialog(null);
            toast({ tone: 'good', message: t.records.view.saved({ name: settings.title }) });
            if (dialog === 'new') onView({ ...resetQuery(query, start), saved: stored });
          }}
        />
      </Dialog>
    </>
  );
}

type ViewSettings = Pick<SavedView, 'title' | 'for' | 'team' | 'usual'>;

/** Asks for a saved view's name, audience and whether it is the default. Sharing requires the ticket.edit permission. */
function ViewForm({
  view,
  submit,
}: {
  view: SavedView | undefined;
  submit: (settings: ViewSettings) => Promise<void>;
}) {
  const t = useText();
  const mayShare = useMay('ticket.edit');
  const [title, setTitle] = useInputState(view?.title ?? '');
  const [audience, setAudience] = useState<Audience>(view?.for ?? 'person');
  const [team, setTeam] = useState<string | null>(view?.team ?? null);
  const [teamName, setTeamName] = useState(view?.teamName ?? '');
  const [isDefault, setIsDefault] = useInputState(view?.usual ?? false);
  const isComplete = title.trim() !== '' && (audience !== 'team' || team !== null);
  const form = useForm(() => submit({ title: title.trim(), for: audience, team, usual: isDefault }));
  return (
    <Form form={form} disabled={!isComplete} submitLabel={t.common.save}>
      <TextInput label={t.records.view.name} value={title} onChange={setTitle} data-autofocus />
      {mayShare && (
        <SegmentedControl
          aria-label={t.records.view.for}
          value={audience}
          onChange={(value) => {
            setAudience(value);
          }}
          data={[
            { value: 'person', label: t.records.view.person },
            { value: 'team', label: t.records.view.aTeam },
            { value: 'site', label: t.records.view.aSite },
          ]}
        />
      )}
      {audience === 'team' && (
        <RefInput
          label={t.tickets.team}
          target="team"
          value={team}
          display={teamName}
          onChange={(id, name) => {
            setTeam(id);
            setTeamName(name ?? '');
          }}
        />
      )}
      <Checkbox label={t.records.view.makeDefault} checked={isDefault} onChange={setIsDefault} />
    </Form>
  );
}

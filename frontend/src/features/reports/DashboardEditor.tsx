import { Button, Group, TextInput } from '@mantine/core';
import { useInputState } from '@mantine/hooks';
import { IconArrowLeft, IconArrowRight, IconPencil, IconX } from '@tabler/icons-react';
import { useQuery, useQueryClient } from '@tanstack/react-query';
import { useState } from 'react';
import type { Dashboard, Tile as TileData } from '@/bridge/api.gen';
import { post } from '@/bridge/http';
import { reportApi, reportQueries } from '@/bridge/reports';
import { newId } from '@/lib/ids';
import { useLanguage, useText } from '@/state/language';
import { choicesOf, useMeta } from '@/state/metadata';
import { toast } from '@/state/toasts';
import { useAction } from '@/state/useAction';
import { ConfirmButton } from '@/ui/ConfirmButton';
import { IconButton } from '@/ui/buttons';
import { MultiSelect, Select } from '@/ui/inputs/Select';
import classes from './dashboards.module.css';
import { DashboardTile } from './DashboardTile';
import { TileDialog } from './TileDialog';
import { newDashboardKey } from './tileQuery';

/**
 * Edits a dashboard's name, period and roles, and adds, edits, reorders or removes its tiles. It saves over the dashboard or as a new
 * one; a toast says whether the result was published or only added to the configuration draft. After saving or
 * cancelling, `onDone` gets the key of the dashboard to show.
 */
export function DashboardEditor({ dashboard, onDone }: { dashboard: Dashboard; onDone: (key: string) => void }) {
  const t = useText();
  const messages = t.reports;
  const meta = useMeta();
  const client = useQueryClient();
  const [label, setLabel] = useInputState(dashboard.label);
  const [roles, setRoles] = useState(dashboard.roles ?? []);
  const [slots, setSlots] = useState(() => (dashboard.tiles ?? []).map((tile) => ({ id: newId(), tile })));
  const [period, setPeriod] = useState(dashboard.period);
  const [edited, setEdited] = useState<{ id: string; tile: TileData }>();
  const isNewTile = !slots.some(({ id }) => id === edited?.id);
  const periods = useQuery(reportQueries.all(useLanguage())).data?.periods ?? [];
  const [dragged, setDragged] = useState('');
  const saving = useAction(
    (key: string) => reportApi.saveDashboard({ key, label, period, roles, tiles: slots.map(({ tile }) => tile) }),
    {
      onSuccess: async ({ published }, key) => {
        await client.invalidateQueries();
        toast({ tone: 'good', message: published ? messages.published : messages.drafted });
        onDone(key);
      },
    },
  );
  const without = (id: string) => slots.filter((slot) => slot.id !== id);
  const move = (id: string, to: number) => {
    setSlots(without(id).toSpliced(Math.max(to, 0), 0, ...slots.filter((slot) => slot.id === id)));
  };
  const closeDialog = () => {
    setEdited(undefined);
  };
  const saveDisabled = label.trim() === '' || saving.isPending;
  return (
    <>
      <Group align="end" gap="sm">
        <TextInput label={t.fields.title} value={t.term(label)} onChange={setLabel} />
        <Select
          label={messages.period}
          value={period}
          data={periods.map((choice) => ({ value: choice.key, label: choice.label }))}
          onChange={setPeriod}
          fit
        />
        <MultiSelect
          miw={220}
          label={messages.forRoles}
          value={roles}
          onChange={setRoles}
          data={choicesOf(meta, 'person', 'roles').map((role) => ({
            value: role.key,
            label: t.term(role.label),
          }))}
        />
        <Button
          disabled={saveDisabled}
          onClick={() => {
            saving.mutate(dashboard.key);
          }}
        >
          {t.common.save}
        </Button>
        <Button
          variant="default"
          disabled={saveDisabled || label === dashboard.label}
          onClick={() => {
            saving.mutate(newDashboardKey());
          }}
        >
          {messages.saveNew}
        </Button>
        <Button
          variant="subtle"
          color="gray"
          onClick={() => {
            onDone(dashboard.key);
          }}
        >
          {t.common.cancel}
        </Button>
      </Group>
      <Group gap="sm" mt="sm">
        <Button
          variant="default"
          onClick={() => {
            setEdited({ id: newId(), tile: { figure: 'created', by: 'time' } });
          }}
        >
          {messages.addTile}
        </Button>
        <DeleteButton dashboardKey={dashboard.key} onDone={onDone} />
        <span className="muted">{messages.arrangeHint}</span>
      </Group>
      {edited && (
        <TileDialog
          title={isNewTile ? messages.addTile : t.charts.editTile}
          tile={edited.tile}
          period={period}
          onApply={(tile) => {
            const slot = { ...edited, tile };
            setSlots(isNewTile ? [slot, ...slots] : slots.map((other) => (other.id === slot.id ? slot : other)));
            closeDialog();
          }}
          onClose={closeDialog}
        />
      )}
      <div className={classes.grid}>
        {slots.map(({ id, tile }, i) => (
          // The tile's buttons provide the same reordering by keyboard.
          // oxlint-disable-next-line jsx-a11y/no-static-element-interactions
          <div
            key={id}
            className={classes.arranged}
            data-width={tile.width ?? 1}
            draggable
            onDragStart={(event) => {
              event.dataTransfer.setData('text/plain', '');
              setDragged(id);
            }}
            onDragOver={(event) => {
              event.preventDefault();
            }}
            onDrop={(event) => {
              event.preventDefault();
              move(dragged, i);
            }}
          >
            <Group gap={4} justify="end">
              <IconButton
                aria-label={t.charts.editTile}
                onClick={() => {
                  setEdited({ id, tile });
                }}
              >
                <IconPencil size={16} aria-hidden />
              </IconButton>
              <IconButton
                aria-label={messages.forward}
                onClick={() => {
                  move(id, i - 1);
                }}
              >
                <IconArrowLeft size={16} aria-hidden />
              </IconButton>
              <IconButton
                aria-label={messages.backward}
                onClick={() => {
                  move(id, i + 1);
                }}
              >
                <IconArrowRight size={16} aria-hidden />
              </IconButton>
              <IconButton
                aria-label={messages.remove}
                onClick={() => {
                  setSlots(without(id));
                }}
              >
                <IconX size={16} aria-hidden />
              </IconButton>
            </Group>
            <DashboardTile tile={tile} time={{ period }} />
          </div>
        ))}
      </div>
    </>
  );
}

/** Deletes a stored dashboard, which resets a built-in one. */
function DeleteButton({ dashboardKey: key, onDone }: { dashboardKey: string; onDone: (key: string) => void }) {
  const t = useText();
  const client = useQueryClient();
  const list = useQuery(reportQueries.dashboards()).data;
  const deleting = useAction(() => post('/dashboards/{key}/delete', { path: { key } }), {
    onSuccess: async ({ published }) => {
      toast({ tone: 'good', message: published ? t.reports.published : t.charts.deletionDrafted });
      onDone(key);
      await client.invalidateQueries();
    },
  });
  if (list?.stored.includes(key) !== true) return null;
  return (
    <ConfirmButton
      {...(list.builtIn.includes(key) ? t.charts.reset : t.charts.delete)}
      danger

      disabled={deleting.isPending}
      onConfirm={deleting.run}
    />
  );
}

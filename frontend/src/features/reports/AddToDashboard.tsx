import { Button, Group, Stack, TextInput } from '@mantine/core';
import { useDisclosure, useInputState } from '@mantine/hooks';
import { useQuery, useQueryClient } from '@tanstack/react-query';
import { useNavigate } from '@tanstack/react-router';
import { useState } from 'react';
import type { Dashboard } from '@/bridge/api.gen';
import { reportApi, reportQueries, type ReportQuery } from '@/bridge/reports';
import { useText } from '@/state/language';
import { toast } from '@/state/toasts';
import { Dialog } from '@/ui/Dialog';
import { Form, FormError, SubmitButton, useForm } from '@/ui/Form';
import { Select } from '@/ui/inputs/Select';
import { newDashboardKey, tileOfQuery } from './tileQuery';
import { TileSettings } from './TileSettings';

interface AddToDashboardProps {
  question: ReportQuery;
  /** The report's heading. */
  title: string;
}

/** A button that adds a report as a tile to an existing or a new dashboard. */
export function AddToDashboard(props: AddToDashboardProps) {
  const t = useText();
  const [opened, { open, close }] = useDisclosure();
  return (
    <>
      <Button variant="default" onClick={open}>
        {t.charts.addToDashboard}
      </Button>
      <Dialog opened={opened} title={t.charts.addToDashboard} onClose={close}>
        <AddForm {...props} onClose={close} />
      </Dialog>
    </>
  );
}

function AddForm({ question, title, onClose }: AddToDashboardProps & { onClose: () => void }) {
  const t = useText();
  const client = useQueryClient();
  const navigate = useNavigate();
  // The whole dashboard is saved, so a cached one could undo a colleague's edit.
  const all = useQuery({ ...reportQueries.dashboards(), staleTime: 0 }).data?.dashboards ?? [];
  const [key, setKey] = useState('');
  const [name, setName] = useInputState('');
  const [settings, setSettings] = useState({
    title: '',
    width: question.by?.includes(',') === true ? 2 : 1,
    ownPeriod: true,
  });
  const existing = all.find((dashboard) => dashboard.key === key);
  const form = useForm(
    async () => {
      const dashboard: Dashboard = existing ?? {
        key: newDashboardKey(),
        label: name.trim(),
        period: (question.period ?? '') || 'all',
        roles: [],
        tiles: [],
      };
      const board = dashboard.key;
      const { published } = await reportApi.saveDashboard({
        ...dashboard,
        tiles: [...(dashboard.tiles ?? []), tileOfQuery(question, settings)],
      });
      await client.invalidateQueries();
      toast({
        tone: 'good',
        message: published ? t.reports.published : t.reports.drafted,
        action: { label: t.charts.openDashboard, run: () => void navigate({ to: '/figures', search: { board } }) },
      });
      onClose();
    },
    { inlineError: true },
  );
  return (
    <Form form={form} disabled={existing === undefined && name.trim() === ''}>
      <Stack gap="sm">
        <Select
          label={t.reports.dashboard}
          value={key}
          data={[
            { value: '', label: t.charts.newDashboard },
            ...all.map(({ key: value, label }) => ({ value, label: t.term(label) })),
          ]}
          onChange={setKey}
        />
        {existing === undefined && (
          <TextInput required label={t.charts.dashboardName} value={name} onChange={setName} />
        )}
        <TileSettings value={settings} onChange={setSettings} defaultTitle={title} />
        <FormError error={form.error} />
        <Group justify="end" gap="sm">
          <Button variant="default" onClick={onClose}>
            {t.common.cancel}
          </Button>
          <SubmitButton>{t.reports.addTile}</SubmitButton>
        </Group>
      </Stack>
    </Form>
  );
}

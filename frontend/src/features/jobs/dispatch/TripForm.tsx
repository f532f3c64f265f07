import { Alert, Checkbox, Group } from '@mantine/core';
import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import type { DispatchRow, DispatchSite } from '@/bridge/api.gen';
import { dayOf } from '@/lib/days';
import { formatIsoDay, fromLocalInput, toLocalInput } from '@/lib/time';
import { numberOf } from '@/records/links';
import { useToastWithUndo } from '@/records/useUndo';
import { useNow } from '@/state/clock';
import { useLanguage, useText } from '@/state/language';
import { type AppliedEdit, popUndo, pushUndo, undoStack } from '@/state/undo';
import { Form, useForm } from '@/ui/Form';
import { DateInput } from '@/ui/inputs/DateInput';
import { MinutesInput } from '@/ui/inputs/NumberInputs';
import { Select } from '@/ui/inputs/Select';
import { TimeInput } from '@/ui/inputs/TimeInput';
import { formatDatedSlot, minuteMs, nextFreeStart } from './slots';
import { boardQuery, type SavePlan } from './usePlanning';

/** So many jobs of the usual length fit into a day with its journeys. */
const usualJobs = 6;

interface TripFormProps {
  site: DispatchSite;
  day: string;
  rows: readonly DispatchRow[];
  savePlan: SavePlan;
  close: () => void;
}

/** Gives one technician a site's jobs one after the other, and its inspections. One undo takes the whole trip back. */
export function TripForm({ site, day, rows, savePlan, close }: TripFormProps) {
  const t = useText();
  const language = useLanguage();
  const now = useNow();
  const toastWithUndo = useToastWithUndo();
  const all = [...site.jobs, ...site.inspections];
  const [technician, setTechnician] = useState<string | null>(null);
  const [date, setDate] = useState(day < dayOf(now) ? dayOf(now) : day);
  const [minutes, setMinutes] = useState<number | null>(60);
  // Ticking a job that somebody has takes it from them, so that is left to the dispatcher.
  const [chosen, setChosen] = useState(
    [...site.jobs.filter(({ assignee }) => assignee === null).slice(0, usualJobs), ...site.inspections].map(
      ({ id }) => id,
    ),
  );
  const board = useQuery({ ...boardQuery({ day: date || day }), placeholderData: keepPreviousData });
  const row = board.data?.rows.find((candidate) => candidate.technician.id === technician);
  const [time, setTime] = useState('');
  const first = fromLocalInput(`${date}T${time}`)?.getTime() ?? nextFreeStart(row?.jobs ?? [], date || day, now);
  const length = (minutes ?? 0) * minuteMs;
  const jobs = all.filter(({ id }) => chosen.includes(id));
  const timed = jobs.filter(({ kind }) => kind !== 'inspection').length;
  const form = useForm(async () => {
    if (technician === null) return;
    const done: AppliedEdit[] = [];
    let saved = 0;
    for (const job of jobs) {
      const [before, start] = [undoStack.get().at(-1), first + saved * length];
      if (await savePlan(job, () => ({ technician, start, end: start + length }), { isSilent: true })) saved++;
      if (undoStack.get().at(-1) !== before) done.push(...(popUndo()?.done ?? []));
    }
    if (done.length > 0) {
      pushUndo({ action: 'assign', done });
      toastWithUndo(t.dispatch.tripPlanned({ count: saved, site: site.name }));
    }
    close();
  });
  const isComplete = technician !== null && date !== '' && length > 0 && jobs.length > 0 && !board.isPlaceholderData;
  return (
    <Form form={form} disabled={!isComplete} submitLabel={t.dispatch.saveTrip} onCancel={close}>
      <Select
        label={t.dispatch.technician}
        description={t.dispatch.becomesAssignee}
        required
        data-autofocus
        value={technician}
        onChange={setTechnician}
        data={rows.map(({ technician: { id, title } }) => ({ value: id, label: title }))}
      />
      <Group grow align="flex-start" gap="xs">
        <DateInput label={t.dispatch.date} required value={date} onChange={setDate} />
        <TimeInput
          label={t.dispatch.start}
          value={time || toLocalInput(new Date(first)).slice(11)}
          onChange={setTime}
        />
        <MinutesInput label={t.dispatch.perJob} required value={minutes} onChange={setMinutes} />
      </Group>
      <Checkbox.Group label={t.dispatch.tripJobs} value={chosen} onChange={setChosen}>
        {all.map((job) => (
          <Checkbox
            key={job.id}
            mt={6}
            size="xs"
            value={job.id}
            label={`${numberOf(job)} ${job.title}`}
            description={job.assignee?.title}
          />
        ))}
      </Checkbox.Group>
      {isComplete && timed > 0 && (
        <p role="status">{formatDatedSlot({ start: first, end: first + timed * length }, language)}</p>
      )}
      {row?.absentUntil !== undefined && (
        <Alert variant="light" color="yellow">
          {t.dispatch.absentWarning({
            technician: row.technician.title,
            date: formatIsoDay(row.absentUntil, language),
          })}
        </Alert>
      )}
    </Form>
  );
}

import { Button, Group, Stack, TextInput } from '@mantine/core';
import { type KeyboardEvent, useRef, useState } from 'react';
import type { TimeEntry } from '@/bridge/api.gen';
import { dayOf } from '@/lib/days';
import { idsByValues } from '@/lib/ids';
import { editMarkdown, unescapeMarkdown } from '@/lib/literalText';
import { parseMinutes } from '@/lib/minutes';
import { formatDurationMinutes } from '@/lib/time';
import { hasKeys } from '@/lib/hasKeys';
import { useNow } from '@/state/clock';
import { useDraft } from '@/state/drafts';
import { useText } from '@/state/language';
import { DateInput } from '@/ui/inputs/DateInput';
import { maxLoggedMinutes } from './steps';
import type { EntryValues } from './useTimeEntries';
import { revealForm } from '@/ui/reveal';
import { Form, SubmitButton, useForm } from '@/ui/Form';

interface Draft {
  duration: string;
  day: string;
  text: string;
}

const isDraft = (value: unknown): value is Draft => hasKeys(value, 'duration', 'day', 'text');

interface TimeEntryFormProps {
  draftKey: string;
  /** the entry to correct; omitted for a new one */
  entry?: TimeEntry;
  autoFocus: boolean;
  /** `before` is the entry as it was when the form opened. A new entry has its id there, so that sending it twice creates only one. */
  save: (values: EntryValues, before: EntryValues & { id: string }) => Promise<boolean>;
  close: () => void;
}

/** Asks for a duration, a date and a note. What is typed is kept as a draft until it is saved or cancelled. */
export function TimeEntryForm({ draftKey, entry, autoFocus, save, close }: TimeEntryFormProps) {
  const t = useText();
  const today = dayOf(useNow());
  const [before] = useState(() => entry ?? { minutes: 0, day: today, note: '' });
  const [idOf] = useState(idsByValues);
  const initial = {
    duration: before.minutes === 0 ? '' : formatDurationMinutes(t, before.minutes),
    day: before.day,
    text: unescapeMarkdown(before.note),
  };
  const [draft, setDraft, dropDraft] = useDraft(draftKey, initial, isDraft);
  const durationInput = useRef<HTMLInputElement>(null);
  const minutes = parseMinutes(draft.duration) ?? 0;
  const isValid = minutes >= 1 && minutes <= maxLoggedMinutes;
  const isInFuture = draft.day > today && draft.day !== before.day;
  const finish = () => {
    dropDraft();
    close();
  };
  const form = useForm(async () => {
    const values = { minutes, day: draft.day, note: editMarkdown(before.note, draft.text.trim()) };
    if (!isValid) durationInput.current?.focus();
    else if (!isInFuture && (await save(values, { ...before, id: entry?.id ?? idOf(values) }))) finish();
  });
  const closeOnEscape = (event: KeyboardEvent) => {
    if (event.key !== 'Escape') return;
    event.stopPropagation();
    close();
  };
  return (
    <Form form={form} ref={autoFocus ? revealForm : undefined} onKeyDown={closeOnEscape}>
      <Stack gap="xs" my="xs">
        <Group grow align="flex-start" gap="xs">
          <TextInput
            ref={durationInput}
            label={t.timeEntries.duration}
            placeholder={t.timeEntries.durationExample}
            description={isValid ? formatDurationMinutes(t, minutes) : undefined}
            inputWrapperOrder={['label', 'input', 'description', 'error']}
            error={form.tried && !isValid ? t.timeEntries.invalidDuration : undefined}
            withAsterisk
            autoComplete="off"
            autoFocus={autoFocus}
            value={draft.duration}
            onChange={(event) => {
              setDraft({ ...draft, duration: event.currentTarget.value });
            }}
          />
          <DateInput
            label={t.timeEntries.date}
            required
            error={isInFuture ? t.timeEntries.inFuture : undefined}
            value={draft.day}
            onChange={(day) => {
              setDraft({ ...draft, day });
            }}
          />
        </Group>
        <TextInput
          label={t.timeEntries.note}
          autoComplete="off"
          value={draft.text}
          onChange={(event) => {
            setDraft({ ...draft, text: event.currentTarget.value });
          }}
        />
        <Group gap="xs">
          <SubmitButton size="compact-sm">{t.timeEntries.save}</SubmitButton>
          <Button variant="default" size="compact-sm" onClick={finish}>
            {t.common.cancel}
          </Button>
        </Group>
      </Stack>
    </Form>
  );
}

import { Badge, Button, Group } from '@mantine/core';
import { useDisclosure } from '@mantine/hooks';
import { IconX } from '@tabler/icons-react';
import { useState } from 'react';
import type { FieldView } from '@/bridge/api.gen';
import { type Absence, encodeAbsence, formatAbsence, upcomingAbsences } from '@/lib/absences';
import { dayOf, isFullDay } from '@/lib/days';
import type { RecordEdits } from '@/state/edits';
import { useLanguage, useText } from '@/state/language';
import { useMay, useMyself } from '@/state/metadata';
import { asList } from '@/state/mutations';
import { DateInput } from '@/ui/inputs/DateInput';
import { Section } from '@/ui/page';
import { IconButton } from '@/ui/buttons';
import { FormDialog, SubmitButton, useForm } from '@/ui/Form';
import classes from './people.module.css';

interface AbsencesProps {
  /** the person's id */
  person: string;
  field: FieldView;
  edits: Pick<RecordEdits, 'save'>;
}

/** Lists a person's current and planned absences. They can add and remove them, and so can whoever may assign tickets. */
export function Absences({ person, field, edits }: AbsencesProps) {
  const t = useText();
  const language = useLanguage();
  const [mayAssign, me] = [useMay('ticket.assign'), useMyself()];
  const [adding, { open: startAdding, close: stopAdding }] = useDisclosure();
  const [today] = useState(() => dayOf(new Date()));
  const mayEdit = mayAssign || me?.id === person;
  const absences = upcomingAbsences(asList(field.value), today);
  const addButton = (
    <Button size="compact-sm" variant="default" onClick={startAdding}>
      {t.routing.addAbsence}
    </Button>
  );
  return (
    <Section title={t.routing.absences} hint={t.routing.absencesHint} action={mayEdit ? addButton : undefined}>
      {absences.length === 0 ? (
        <p className="muted">{t.routing.noAbsences}</p>
      ) : (
        <ul className={classes.absences} aria-label={t.routing.absences}>
          {absences.map((absence) => {
            const value = encodeAbsence(absence);
            const period = formatAbsence(t, value, language);
            return (
              <li key={value}>
                {period}
                {absence.first <= today && (
                  <Badge variant="default" tt="none">
                    {t.routing.absentNow}
                  </Badge>
                )}
                {mayEdit && (
                  <IconButton
                    size={24}
                    aria-label={t.routing.removeAbsence({ period })}
                    onClick={() =>
                      void edits.save('edit', [{ op: 'remove', field: field.name, value, seen: field.seen }])
                    }
                  >
                    <IconX size={15} stroke={1.5} />
                  </IconButton>
                )}
              </li>
            );
          })}
        </ul>
      )}
      {adding && (
        <AbsenceDialog
          today={today}
          save={(absence) => edits.save('edit', [{ op: 'add', field: field.name, value: encodeAbsence(absence) }])}
          close={stopAdding}
        />
      )}
    </Section>
  );
}

interface AbsenceDialogProps {
  today: string;
  save: (absence: Absence) => Promise<boolean>;
  close: () => void;
}

/** Asks for the first and last day of an absence. Both start as today, which suits somebody who has called in sick. */
function AbsenceDialog({ today, save, close }: AbsenceDialogProps) {
  const t = useText();
  const [first, setFirst] = useState(today);
  const [last, setLast] = useState(today);
  const firstError = isFullDay(first) ? undefined : t.routing.dayMissing;
  const orderError = last < first ? t.routing.lastBeforeFirst : last < today ? t.routing.absenceOver : undefined;
  const lastError = isFullDay(last) ? orderError : t.routing.dayMissing;
  const form = useForm(async () => {
    if (firstError === undefined && lastError === undefined && (await save({ first, last }))) close();
  });
  return (
    <FormDialog onClose={close} title={t.routing.addAbsence} form={form} noValidate>
      <Group grow align="start">
        <DateInput
          label={t.routing.firstDay}
          value={first}
          onChange={setFirst}
          error={form.tried ? firstError : undefined}
        />
        <DateInput
          label={t.routing.lastDay}
          value={last}
          onChange={setLast}
          error={form.tried ? lastError : undefined}
        />
      </Group>
      <Group justify="end" gap={8} mt="md">
        <Button variant="subtle" color="gray" onClick={close}>
          {t.common.cancel}
        </Button>
        <SubmitButton>{t.routing.saveAbsence}</SubmitButton>
      </Group>
    </FormDialog>
  );
}

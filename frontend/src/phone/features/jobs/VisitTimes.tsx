import { Button, TextInput } from '@mantine/core';
import { useState } from 'react';
import type { PhoneVisit } from '@/bridge/api.gen';
import { formatDateTime, fromLocalInput, toLocalInput } from '@/lib/time';
import { useLanguage, useText } from '@/state/language';
import { enqueue } from '../../outbox';
import { Card, Notice, Section, UnsentBadge } from '../../ui/layout';
import { Form } from './Form';
import { type JobProps, seenIn, subjectOf } from './job';
import { visitTimes } from './unsentWork';
import { toFieldTime } from './visitActions';
import { VisitSummary } from './VisitSummary';

/** Lists a job's visits. The user can correct the times of their own. */
export function VisitTimes({ job }: JobProps) {
  const t = useText();
  // The visit as it was when the correction began.
  const [corrected, setCorrected] = useState<PhoneVisit>();
  return (
    <Section title={t.visits.times}>
      {job.visits.length === 0 && <p className="muted">{t.visits.noTimes}</p>}
      {job.visits.map((visit) => (
        <Card key={visit.id}>
          <VisitSummary visit={visit} showsWork={visit.id !== job.visit?.id} />
          {visit.pending && <UnsentBadge />}
          {visit.misordered === true && <Notice tone="risk">{t.visits.misordered}</Notice>}
          {corrected?.id === visit.id ? (
            <Correction job={job} visit={corrected} close={() => setCorrected(undefined)} />
          ) : (
            visit.mine && (
              <Button variant="default" onClick={() => setCorrected(visit)}>
                {t.phoneJobs.correctTimes}
              </Button>
            )
          )}
        </Card>
      ))}
    </Section>
  );
}

const inputValue = (at: string | null) => (at === null ? '' : toLocalInput(new Date(at)));

/** Saves only the times that were edited, so that the others keep their seconds and a colleague's corrections. */
function Correction({ job, visit, close }: JobProps & { visit: PhoneVisit; close: () => void }) {
  const t = useText();
  const language = useLanguage();
  const [chosen, setChosen] = useState<Record<string, string>>({});
  const save = async () => {
    for (const [field, key] of visitTimes) {
      const value = chosen[key];
      if (value === undefined || value === inputValue(visit[key])) continue;
      const at = fromLocalInput(value);
      const input = { field, value: at && toFieldTime(at), saw: seenIn(visit, field) };
      const text = at === null ? t.common.noValue : formatDateTime(at, language);
      if (!(await enqueue('set', { record: visit.id, input, label: t.phoneJobs[key], subject: subjectOf(job), text })))
        return;
    }
    close();
  };
  return (
    <Form submit={save} cancel={close}>
      {visitTimes.map(([, key]) => (
        <TextInput
          key={key}
          type="datetime-local"
          label={t.phoneJobs[key]}
          value={chosen[key] ?? inputValue(visit[key])}
          onChange={(event) => setChosen({ ...chosen, [key]: event.currentTarget.value })}
        />
      ))}
    </Form>
  );
}

import { Select } from '@mantine/core';
import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { useState } from 'react';
import { api } from '@/bridge/api';
import { keys } from '@/bridge/keys';
import { queries } from '@/bridge/queries';
import { useText } from '@/state/language';
import { toastError } from '@/state/toasts';
import type { SectionProps } from '@/records/feature';
import classes from './change.module.css';

/** The questions from which the risk of a change follows, and what it comes to. */
export function Risk({ record }: SectionProps) {
  const t = useText();
  const client = useQueryClient();
  const { data } = useQuery(queries.changeRisk(record.id));
  const [unfolded, setUnfolded] = useState<boolean>();
  const answering = useMutation({
    mutationFn: (answers: Record<string, number>) => api.answerRisk(record.id, answers),
    onSuccess: (risk) => {
      client.setQueryData(keys.changeRisk(record.id), risk);
      void client.invalidateQueries({ queryKey: keys.detail(record.id) });
    },
    onError: toastError,
  });
  if (data === undefined) return null;
  const fixed = record.fields.find((field) => field.name === 'risk')?.readOnly === true;
  const open = data.questions.filter((question) => question.answer === null).length;
  return (
    <details
      className={classes.risk}
      open={unfolded ?? open > 0}
      onToggle={({ currentTarget }) => {
        setUnfolded(currentTarget.open);
      }}
    >
      <summary>
        <strong>{t.changes.risk}</strong>{' '}
        <span className="muted">
          {data.risk === '' ? t.changes.riskOpen : t.changes.bands(data.risk)}
          {data.score !== null && ` · ${t.changes.score(data.score, data.sum, data.most)}`}
          {data.condition !== '' && ` · ${t.common.word(data.condition)}`}
          {open > 0 && ` · ${t.changes.questionsOpen(open)}`}
        </span>
      </summary>
      <div className={classes.questions}>
        {data.questions.map((question) => (
          <Select
            key={question.key}
            label={t.common.word(question.label)}
            placeholder={t.changes.choose}
            data={question.answers.map((answer, place) => ({
              value: String(place),
              label: `${t.common.word(answer)} (+${String(place * question.weight)})`,
              disabled: place < (question.past?.least ?? 0),
            }))}
            description={
              question.past && t.changes.past(question.past.successful, question.past.done, question.past.by)
            }
            inputWrapperOrder={['label', 'input', 'description']}
            value={question.answer === null ? null : String(question.answer)}
            disabled={fixed}
            allowDeselect={false}
            onChange={(place) => {
              if (place !== null) answering.mutate({ [question.key]: Number(place) });
            }}
          />
        ))}
      </div>
    </details>
  );
}

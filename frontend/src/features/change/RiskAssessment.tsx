import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { useState } from 'react';
import { api } from '@/bridge/api';
import { keys } from '@/bridge/keys';
import { queries } from '@/bridge/queries';
import { labelOf } from '@/lib/i18n';
import { useText } from '@/state/language';
import { toastError } from '@/state/toasts';
import type { SectionProps } from '@/records/feature';
import { Select } from '@/ui/inputs/Select';
import classes from './change.module.css';

/**
 * The risk questionnaire of a change, with the resulting risk level and score. Each answer is saved at once, and answers below the minimum
 * that past changes imply are disabled. It starts expanded while questions are unanswered.
 */
export function RiskAssessment({ record }: SectionProps) {
  const t = useText();
  const client = useQueryClient();
  const { data } = useQuery(queries.changeRisk(record.id));
  const [expanded, setExpanded] = useState<boolean>();
  const saveAnswers = useMutation({
    // Each response replaces the whole assessment, so saves must run in order.
    scope: { id: `risk:${record.id}` },
    mutationFn: (answers: Record<string, number>) => api.answerRisk(record.id, answers),
    onSuccess: (risk) => {
      client.setQueryData(keys.changeRisk(record.id), risk);
      void client.invalidateQueries({ queryKey: keys.detail(record.id) });
    },
    onError: toastError,
  });
  if (data === undefined) return null;
  const readOnly = record.fields.find((field) => field.name === 'risk')?.readOnly === true;
  const unanswered = data.questions.filter((question) => question.answer === null).length;
  return (
    <details
      className={classes.risk}
      open={expanded ?? unanswered > 0}
      onToggle={({ currentTarget }) => {
        setExpanded(currentTarget.open);
      }}
    >
      <summary>
        <strong>{t.changes.risk}</strong>{' '}
        <span className="muted">
          {data.risk === '' ? t.changes.riskNotAssessed : labelOf(t.changes.bands, data.risk)}
          {data.score !== null && ` · ${t.changes.score({ score: data.score, points: data.sum, maximum: data.most })}`}
          {data.condition !== '' && ` · ${t.term(data.condition)}`}
          {unanswered > 0 && ` · ${t.changes.questionsOpen({ count: unanswered })}`}
        </span>
      </summary>
      <div className={classes.questions}>
        {data.questions.map((question) => (
          <Select
            key={question.key}
            label={t.term(question.label)}
            placeholder={t.changes.choose}
            data={question.answers.map((answer, index) => ({
              value: String(index),
              label: `${t.term(answer)} (+${String(index * question.weight)})`,
              disabled: index < (question.past?.least ?? 0),
            }))}
            description={
              question.past &&
              t.changes.past({
                successful: question.past.successful,
                total: question.past.done,
                scope: question.past.by,
              })
            }
            inputWrapperOrder={['label', 'input', 'description']}
            value={question.answer === null ? null : String(question.answer)}
            disabled={readOnly}
            onChange={(index) => {
              saveAnswers.mutate({ [question.key]: Number(index) });
            }}
          />
        ))}
      </div>
    </details>
  );
}

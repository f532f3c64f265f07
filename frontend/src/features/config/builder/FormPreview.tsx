import { useState } from 'react';
import { FormCostSummary, FormQuestions } from '@/entities/catalogue/FormQuestions';
import { useText } from '@/state/language';
import { useMyself } from '@/state/metadata';
import shared from '../editors.module.css';
import { getString, type Mapping } from '../formValue';
import classes from './builder.module.css';
import { labelOf } from './formEdits';
import { previewOf } from './preview';

/** Shows a request form as requesters see it, and the request that the answers tried out here would create. Nothing is submitted. */
export function FormPreview({ form }: { form: Mapping }) {
  const t = useText();
  const texts = t.formBuilder;
  const [answers, setAnswers] = useState<Record<string, string>>({});
  const requester = useMyself()?.title ?? '';
  const { questions, state, title, tasks } = previewOf(form, answers, { requester, yes: t.common.yes });
  const description = getString(form, 'description');
  return (
    <section
      className={classes.preview}
      aria-label={t.common.preview}
      // Trying out an answer is not an edit of the form.
      onInput={(event) => {
        event.stopPropagation();
      }}
    >
      <div>
        <h3 className={shared.title}>{t.common.preview}</h3>
        <p className={shared.hint}>{texts.previewHint}</p>
      </div>
      <div className={classes.sheet}>
        <h4>{t.term(labelOf(form))}</h4>
        {description !== '' && <p className="muted">{description}</p>}
        <FormQuestions
          questions={questions}
          state={state}
          answers={answers}
          submitted={false}
          onAnswer={(key, answer) => {
            setAnswers({ ...answers, [key]: answer });
          }}
        />
        <FormCostSummary state={state} approvers={state.approvers} />
      </div>
      <dl className={classes.result}>
        <dt>{texts.requestTitle}</dt>
        <dd>{title}</dd>
        {tasks.length > 0 && <dt>{texts.tasks}</dt>}
        {tasks.map((task, i) => (
          <dd key={i}>{task}</dd>
        ))}
      </dl>
    </section>
  );
}

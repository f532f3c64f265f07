import { Button, Input, Textarea } from '@mantine/core';
import { type ChangeEvent, useState } from 'react';
import { useLocation, useParams } from 'wouter';
import type { PhoneFormField, PhoneInspection, PhoneInspectionForm } from '@/bridge/api.gen';
import { fieldLabel } from '@/lib/i18n';
import { useStore } from '@/lib/store';
import {
  answersOf,
  confirmedKey,
  type FilledItem,
  fillForm,
  formatAnswer,
  noteKey,
} from '@/records/inspections/answers';
import { DueDay } from '@/records/inspections/DueDay';
import { NumberAnswer } from '@/records/inspections/NumberAnswer';
import { isFieldApplicable } from '@/state/fieldConditions';
import { useLanguage, useText } from '@/state/language';
import { useDataset } from '../../datasets';
import { drafts } from '../../drafts';
import { enqueue, useUnsent } from '../../outbox';
import { LastInspected, useKnownInspections } from '../../ui/InspectionRows';
import { ActionBar, Buttons, Inline, Notice, RenderedText } from '../../ui/layout';
import { NotOnPhone, Screen } from '../../ui/Screen';
import { photosOn } from '../logging/DraftPhotos';
import { FormInput } from './FormInput';
import { optionsOf, parseInput } from './formValues';
import { InspectionPhotos } from './InspectionPhotos';
import classes from './jobs.module.css';
import { useDraftForm } from './useDraftForm';
import { useTap } from './useTap';

interface Assignment {
  inspection: PhoneInspection;
  form: PhoneInspectionForm;
  /** the required custom fields */
  fields?: PhoneFormField[] | undefined;
  currency?: string | undefined;
}

/** Shows an inspection's form. One that was begun stays as it was then, even if a sync changes the form or takes the inspection away. */
export function InspectionScreen() {
  const { id } = useParams<{ id: string }>();
  const data = useDataset('inspections');
  const begun = useStore(drafts).find(({ key }) => key.startsWith(`${id}/`))?.baseline as Assignment | undefined;
  const isFinished = useUnsent('inspect').some(({ record }) => record === id);
  const inspection = useKnownInspections().find((one) => one.id === id);
  const form = inspection && data?.forms[inspection.plan];
  const assignment = inspection && form ? { inspection, form, fields: data?.fields, currency: data?.currency } : begun;
  if (assignment === undefined || isFinished) return <NotOnPhone back="/inspections" />;
  return <InspectionForm key={id} {...assignment} />;
}

function InspectionForm(current: Assignment) {
  const t = useText();
  const language = useLanguage();
  const [, navigate] = useLocation();
  const tap = useTap();
  const [tried, setTried] = useState(false);
  const [isScaling, setScaling] = useState(false);
  const { id, title, location, tag, due, lastInspected, meter, pictures = [] } = current.inspection;
  const screen = `/inspections/${id}`;
  const { baseline, texts, keys, setText } = useDraftForm(id, current);
  const { items, instructionsHtml } = baseline.form;
  const photos = photosOn(useStore(drafts), screen);
  const names = [...pictures, ...photos].map(({ name }) => name);
  const filled = fillForm(t, items, texts, names, meter);
  const { fields: defined = [], currency } = baseline;
  const values = Object.fromEntries(
    defined.map((field) => [field.name, parseInput(field, texts[field.name] ?? '', language)]),
  );
  // An answer can make a further field required.
  const fields = defined.filter(
    ({ name, shownWhen }) =>
      baseline.inspection.missing?.includes(name) === true ||
      (Boolean(shownWhen?.length) && isFieldApplicable(shownWhen, values)),
  );
  const displayOf = (field: PhoneFormField, text = '') =>
    `${fieldLabel(t, field.label)}: ${optionsOf(t, field)?.find(({ value }) => value === text)?.label ?? text}`;
  const failures = filled.filter(({ failed }) => failed).length;
  const finish = async () => {
    setTried(true);
    const open =
      filled.find(({ problem }) => problem !== undefined)?.item.key ??
      fields.find(({ name }) => values[name] === null)?.name;
    if (open !== undefined) return document.getElementById(open)?.scrollIntoView({ block: 'center' });
    const line = ({ item, label, answer }: FilledItem) =>
      `${label}: ${formatAnswer(t, language, item, answer.value)} ${answer.note ?? ''}`.trim();
    const isSaved = await enqueue('inspect', {
      record: id,
      input: {
        items,
        answers: answersOf(filled),
        photos,
        fields: Object.fromEntries(fields.map(({ name }) => [name, values[name]])),
        currency,
      },
      label: (t) => t.maintenance.finish,
      subject: title,
      text: [...filled.map(line), ...fields.map((field) => displayOf(field, texts[field.name]))].join('\n'),
      photos,
      drafts: [...keys, ...photos.map((photo) => `${screen}/${photo.id}`)],
    });
    if (isSaved) navigate('/inspections', { replace: true });
  };
  const set = (key: string, text: string) =>
    setText(key, text, key === confirmedKey && text !== '' ? { display: t.maintenance.confirmMeter } : {});
  const answerTo = (one: FilledItem) => {
    const { item, label, problem } = one;
    const error = tried && problem;
    if (item.type === 'text') return <Textarea {...bind(item.key)} label={label} error={error} maxLength={2000} />;
    if (item.type === 'reading' || item.type === 'meter')
      return <NumberAnswer filled={one} typed={texts} set={set} tried={tried} lastMeter={meter} />;
    return (
      <Input.Wrapper role="group" aria-label={label} label={label} labelElement="div" error={error}>
        {item.type === 'photo' ? (
          <InspectionPhotos inspection={current.inspection} item={item} screen={screen} onBusy={setScaling} />
        ) : (
          <Buttons>
            {(['pass', 'fail'] as const).map((value) => (
              <Button
                key={value}
                variant={texts[item.key] === value ? 'filled' : 'default'}
                aria-pressed={texts[item.key] === value}
                onClick={() => setText(item.key, value, { display: `${label}: ${t.maintenance[value]}` })}
              >
                {t.maintenance[value]}
              </Button>
            ))}
          </Buttons>
        )}
      </Input.Wrapper>
    );
  };
  const bind = (key: string) => ({
    value: texts[key] ?? '',
    onChange: (event: ChangeEvent<{ value: string }>) => setText(key, event.currentTarget.value),
  });
  return (
    <Screen title={title} back="/inspections">
      <Inline>
        <span className="muted">{[location, tag].filter(Boolean).join(' · ')}</span>
        <DueDay day={due} />
        <LastInspected at={lastInspected} />
      </Inline>
      {instructionsHtml !== '' && <RenderedText html={instructionsHtml} />}
      {filled.map((one) => (
        <div key={one.item.key} id={one.item.key} className={classes.form}>
          {answerTo(one)}
          {one.failed && <Textarea {...bind(noteKey(one.item))} label={t.maintenance.note} maxLength={2000} />}
        </div>
      ))}
      {fields.map((field) => (
        <div key={field.name} id={field.name}>
          <FormInput
            field={field}
            currency={currency}
            value={texts[field.name] ?? ''}
            setValue={(text) => setText(field.name, text, { display: text && displayOf(field, text) })}
          />
          {tried && (texts[field.name] ?? '').trim() === '' && <Input.Error>{t.maintenance.unanswered}</Input.Error>}
        </div>
      ))}
      {failures > 0 && <Notice tone="risk">{t.maintenance.incidents({ count: failures })}</Notice>}
      <ActionBar>
        <Button disabled={isScaling} onClick={(click) => tap(click, finish)}>
          {t.maintenance.finish}
        </Button>
      </ActionBar>
    </Screen>
  );
}

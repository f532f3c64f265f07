import { Button, FileButton, Input, Textarea, TextInput } from '@mantine/core';
import { type ChangeEvent, useRef, useState } from 'react';
import { useLocation, useParams } from 'wouter';
import type { InspectionItem, PhoneInspection, PhoneInspectionForm } from '@/bridge/api.gen';
import { useStore } from '@/lib/store';
import {
  answersOf,
  type FilledItem,
  fillForm,
  formatAnswer,
  formatLimits,
  isPhotoOf,
  noteKey,
  photoName,
} from '@/records/inspections/answers';
import { DueDay } from '@/records/inspections/DueDay';
import { useLanguage, useText } from '@/state/language';
import { useDataset } from '../../datasets';
import { drafts } from '../../drafts';
import { enqueue, useUnsent } from '../../outbox';
import { ActionBar, Buttons, Inline, Notice, RenderedText } from '../../ui/layout';
import { NotOnPhone, Screen } from '../../ui/Screen';
import classes from './jobs.module.css';
import { Picture, UnsentPicture } from './Picture';
import { scalePhoto } from './scalePhoto';
import { useDraftForm } from './useDraftForm';
import { useTap } from './useTap';

interface Assignment {
  inspection: PhoneInspection;
  form: PhoneInspectionForm;
}

/** Shows an inspection's form. One that was begun stays as it was then, even if a sync changes the form or takes the inspection away. */
export function InspectionScreen() {
  const { id } = useParams<{ id: string }>();
  const data = useDataset('inspections');
  const begun = useStore(drafts).find(({ key }) => key.startsWith(`${id}/`))?.baseline as Assignment | undefined;
  const isFinished = useUnsent('inspect').some(({ record }) => record === id);
  const inspection = data?.inspections.find((one) => one.id === id);
  const form = inspection && data?.forms[inspection.plan];
  const assignment = inspection && form ? { inspection, form } : begun;
  if (assignment === undefined || isFinished) return <NotOnPhone back="/inspections" />;
  return <InspectionForm key={id} {...assignment} />;
}

function InspectionForm(current: Assignment) {
  const t = useText();
  const language = useLanguage();
  const [, navigate] = useLocation();
  const tap = useTap();
  const [tried, setTried] = useState(false);
  const { id, title, location, tag, due, pictures = [] } = current.inspection;
  const { baseline, texts, keys, setText } = useDraftForm(id, current);
  const { items, instructionsHtml } = baseline.form;
  const unsent = useUnsent('inspection-photo').filter(({ record }) => record === id);
  const names = [...pictures, ...unsent.map(({ input }) => input.file)].map(({ name }) => name);
  const filled = fillForm(t, language, items, texts, names);
  const failures = filled.filter(({ failed }) => failed).length;
  const finish = async () => {
    setTried(true);
    const open = filled.find(({ problem }) => problem !== undefined);
    if (open !== undefined) return document.getElementById(open.item.key)?.scrollIntoView({ block: 'center' });
    const line = ({ item, label, answer }: FilledItem) =>
      `${label}: ${formatAnswer(t, language, item, answer.value)} ${answer.note ?? ''}`.trim();
    const isSaved = await enqueue('inspect', {
      record: id,
      input: { items, answers: answersOf(filled) },
      label: (t) => t.maintenance.finish,
      subject: title,
      text: filled.map(line).join('\n'),
      drafts: keys,
    });
    if (isSaved) navigate('/inspections', { replace: true });
  };
  const answerTo = ({ item, label, failed, problem }: FilledItem) => {
    const error = tried && problem;
    if (item.type === 'text') return <Textarea {...bind(item.key)} label={label} error={error} maxLength={2000} />;
    if (item.type === 'reading' || item.type === 'meter') {
      // The decimal keypad has no minus sign.
      const mayBeNegative = item.type === 'reading' && !(Number(item.min) >= 0);
      return (
        <TextInput
          {...bind(item.key)}
          label={label}
          description={formatLimits(t, language, item)}
          inputMode={mayBeNegative ? 'text' : 'decimal'}
          autoComplete="off"
          error={failed ? t.maintenance.outOfLimits : error}
        />
      );
    }
    return (
      <Input.Wrapper role="group" aria-label={label} label={label} labelElement="div" error={error}>
        {item.type === 'photo' && (
          <ul className={classes.photos}>
            {pictures
              .filter(({ name }) => isPhotoOf(item, name))
              .map(({ path }) => (
                <li key={path}>
                  <Picture source={path} name={label} />
                </li>
              ))}
            {unsent
              .filter(({ input }) => isPhotoOf(item, input.file.name))
              .map((action) => (
                <li key={action.id}>
                  <UnsentPicture action={action.id} name={label} />
                </li>
              ))}
          </ul>
        )}
        <Buttons>
          {item.type === 'photo' ? (
            <PhotoButton inspection={current.inspection} item={item} />
          ) : (
            (['pass', 'fail'] as const).map((value) => (
              <Button
                key={value}
                variant={texts[item.key] === value ? 'filled' : 'default'}
                aria-pressed={texts[item.key] === value}
                onClick={() => setText(item.key, value, { display: `${label}: ${t.maintenance[value]}` })}
              >
                {t.maintenance[value]}
              </Button>
            ))
          )}
        </Buttons>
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
      </Inline>
      {instructionsHtml !== '' && <RenderedText html={instructionsHtml} />}
      {filled.map((one) => (
        <div key={one.item.key} id={one.item.key} className={classes.form}>
          {answerTo(one)}
          {one.failed && <Textarea {...bind(noteKey(one.item))} label={t.maintenance.note} maxLength={2000} />}
        </div>
      ))}
      {failures > 0 && <Notice tone="risk">{t.maintenance.incidents({ count: failures })}</Notice>}
      <ActionBar>
        <Button onClick={(click) => tap(click, finish)}>{t.maintenance.finish}</Button>
      </ActionBar>
    </Screen>
  );
}

function PhotoButton({ inspection, item }: { inspection: PhoneInspection; item: InspectionItem }) {
  const t = useText();
  const reset = useRef<() => void>(null);
  const [isBusy, setBusy] = useState(false);
  const attach = async (chosen: File | null) => {
    if (chosen === null) return;
    setBusy(true);
    const photo = await scalePhoto(chosen);
    await enqueue('inspection-photo', {
      record: inspection.id,
      input: {},
      label: (t) => t.phoneJobs.photo,
      subject: inspection.title,
      file: new File([photo], photoName(item, photo), { type: photo.type }),
    });
    reset.current?.();
    setBusy(false);
  };
  return (
    <FileButton accept="image/*" capture="environment" resetRef={reset} onChange={attach}>
      {(button) => (
        <Button variant="default" loading={isBusy} {...button}>
          {t.phoneJobs.takePhoto}
        </Button>
      )}
    </FileButton>
  );
}

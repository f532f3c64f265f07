import { Button, FileButton, Group, Input, Textarea, TextInput } from '@mantine/core';
import { IconCamera } from '@tabler/icons-react';
import { useQuery, useQueryClient } from '@tanstack/react-query';
import { type ChangeEvent, type KeyboardEvent, useRef, useState } from 'react';
import { api } from '@/bridge/api';
import type { InspectionItem } from '@/bridge/api.gen';
import { post } from '@/bridge/http';
import { keys } from '@/bridge/keys';
import { queries } from '@/bridge/queries';
import { newId } from '@/lib/ids';
import {
  answersOf,
  type FilledItem,
  fillForm,
  formatLimits,
  isPhotoOf,
  noteKey,
  photoName,
  type TypedAnswers,
} from '@/records/inspections/answers';
import { useDraft } from '@/state/drafts';
import { useLanguage, useText } from '@/state/language';
import { attachFile, toastFailedUpload } from '@/state/uploads';
import { Form, useForm } from '@/ui/Form';
import { SegmentedControl } from '@/ui/SegmentedControl';

export const draftKeyOf = (id: string): string => `inspection-${id}`;

const isTyped = (value: unknown): value is TypedAnswers =>
  typeof value === 'object' && value !== null && Object.values(value).every((text) => typeof text === 'string');

/** The form of an inspection. What is entered stays as a draft until the inspection is finished. */
export function InspectionForm({ id, items }: { id: string; items: readonly InspectionItem[] }) {
  const t = useText();
  const client = useQueryClient();
  const [typed, setTyped, dropDraft] = useDraft<TypedAnswers>(draftKeyOf(id), {}, isTyped);
  const [submission, setSubmission] = useState(newId);
  const files = useQuery(queries.attachments(id)).data?.attachments ?? [];
  const names = files.map(({ name }) => name);
  const filled = fillForm(t, useLanguage(), items, typed, names);
  const failures = filled.filter(({ failed }) => failed).length;
  const form = useForm(async () => {
    if (filled.some(({ problem }) => problem !== undefined)) return;
    await post('/inspections/{id}/results', { path: { id }, body: { id: submission, answers: answersOf(filled) } });
    dropDraft();
    await Promise.all([keys.stock, keys.record(id)].map((queryKey) => client.invalidateQueries({ queryKey })));
  });
  const set = (key: string, text: string) => {
    setTyped({ ...typed, [key]: text });
    setSubmission(newId());
  };
  return (
    <Form form={form} submitLabel={t.maintenance.finish} noValidate onKeyDown={ignoreEnter}>
      {filled.map((one) => (
        <div key={one.item.key}>
          <Answer id={id} filled={one} tried={form.tried} text={typed[one.item.key] ?? ''} set={set} />
          {one.failed && (
            <Textarea
              mt={4}
              label={t.maintenance.note}
              maxLength={2000}
              value={typed[noteKey(one.item)] ?? ''}
              onChange={(event) => set(noteKey(one.item), event.currentTarget.value)}
            />
          )}
        </div>
      ))}
      {failures > 0 && <p role="status">{t.maintenance.incidents({ count: failures })}</p>}
    </Form>
  );
}

/** Finishing cannot be undone, so Enter after a reading must not do it. */
function ignoreEnter(event: KeyboardEvent) {
  if (event.key === 'Enter' && event.target instanceof HTMLInputElement) event.preventDefault();
}

interface AnswerProps {
  id: string;
  filled: FilledItem;
  tried: boolean;
  text: string;
  set: (key: string, text: string) => void;
}

function Answer({ id, filled: { item, label, failed, problem }, tried, text, set }: AnswerProps) {
  const t = useText();
  const language = useLanguage();
  const error = tried ? problem : undefined;
  if (item.type === 'check' || item.type === 'photo') {
    const choices = (['pass', 'fail'] as const).map((value) => ({ value, label: t.maintenance[value] }));
    return (
      <Input.Wrapper label={label} labelElement="div" error={error}>
        <Group gap="xs" mb={4}>
          {item.type === 'photo' ? (
            <Photos id={id} item={item} />
          ) : (
            <SegmentedControl<string>
              aria-label={label}
              data={choices}
              value={text}
              onChange={(value) => set(item.key, value)}
            />
          )}
        </Group>
      </Input.Wrapper>
    );
  }
  const input = {
    label,
    value: text,
    onChange: (event: ChangeEvent<{ value: string }>) => set(item.key, event.currentTarget.value),
  };
  if (item.type === 'text') return <Textarea {...input} error={error} maxLength={2000} />;
  return (
    <TextInput
      {...input}
      description={formatLimits(t, language, item)}
      error={failed ? t.maintenance.outOfLimits : error}
      autoComplete="off"
    />
  );
}

function Photos({ id, item }: { id: string; item: InspectionItem }) {
  const t = useText();
  const client = useQueryClient();
  const reset = useRef<() => void>(null);
  const files = useQuery(queries.attachments(id)).data?.attachments ?? [];
  const attach = async (chosen: File[]) => {
    await Promise.all(chosen.map((file) => attachFile(client, id, file, photoName(item, file))));
    for (const file of chosen) toastFailedUpload(client, t, file);
    reset.current?.();
  };
  return (
    <>
      {files
        .filter(({ name, picture, state }) => isPhotoOf(item, name) && picture && state === 'here')
        .map((photo) => (
          <img key={photo.item} src={api.attachmentUrl(id, photo.item)} alt={item.label} height={72} />
        ))}
      <FileButton accept="image/*" multiple resetRef={reset} onChange={(chosen) => void attach(chosen)}>
        {(button) => (
          <Button variant="default" leftSection={<IconCamera size={16} stroke={1.5} aria-hidden />} {...button}>
            {t.visits.takePhoto}
          </Button>
        )}
      </FileButton>
    </>
  );
}

import { Button, FileButton, Group, Input, Textarea } from '@mantine/core';
import { IconCamera } from '@tabler/icons-react';
import { useQuery, useQueryClient } from '@tanstack/react-query';
import { type KeyboardEvent, useRef, useState } from 'react';
import { api } from '@/bridge/api';
import type { InspectionItem } from '@/bridge/api.gen';
import { loaderOf, post } from '@/bridge/http';
import { keys } from '@/bridge/keys';
import { queries } from '@/bridge/queries';
import { newId } from '@/lib/ids';
import type { SectionProps } from '@/records/feature';
import {
  answersOf,
  type FilledItem,
  fillForm,
  isPhotoOf,
  noteKey,
  photoName,
  type TypedAnswers,
} from '@/records/inspections/answers';
import { isPicture } from '@/records/inspections/isPicture';
import { NumberAnswer } from '@/records/inspections/NumberAnswer';
import { useDraft } from '@/state/drafts';
import { useText } from '@/state/language';
import { attachFile, toastFailedUpload } from '@/state/uploads';
import { Form, useForm } from '@/ui/Form';
import { SegmentedControl } from '@/ui/SegmentedControl';
import { useMissingFields } from './useMissingFields';

export const draftKeyOf = (id: string): string => `inspection-${id}`;

const isTyped = (value: unknown): value is TypedAnswers =>
  typeof value === 'object' && value !== null && Object.values(value).every((text) => typeof text === 'string');

/** The form of an inspection. What is entered stays as a draft until the inspection is finished. */
export function InspectionForm({ record, edits, items }: SectionProps & { items: readonly InspectionItem[] }) {
  const { id } = record;
  const t = useText();
  const client = useQueryClient();
  const [typed, setTyped, dropDraft] = useDraft<TypedAnswers>(draftKeyOf(id), {}, isTyped);
  const [submission, setSubmission] = useState(newId);
  const files = useQuery(queries.attachments(id)).data?.attachments ?? [];
  const names = files.filter(({ picture }) => picture).map(({ name }) => name);
  const lastMeter = useQuery({
    queryKey: [...keys.stock, 'inspection-meter', id],
    queryFn: loaderOf('/inspections/{id}/meter', { path: { id } }),
    enabled: items.some(({ type }) => type === 'meter'),
  }).data?.last;
  const filled = fillForm(t, items, typed, names, lastMeter);
  const missing = useMissingFields({ record, edits });
  const failures = filled.filter(({ failed }) => failed).length;
  const form = useForm(async () => {
    if (filled.some(({ problem }) => problem !== undefined) || !(await missing.save())) return;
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
          {one.item.type === 'reading' || one.item.type === 'meter' ? (
            <NumberAnswer filled={one} typed={typed} set={set} tried={form.tried} lastMeter={lastMeter} />
          ) : (
            <Answer id={id} filled={one} tried={form.tried} text={typed[one.item.key] ?? ''} set={set} />
          )}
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
      {missing.inputs(form.tried)}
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

function Answer({ id, filled: { item, label, problem }, tried, text, set }: AnswerProps) {
  const t = useText();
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
  return (
    <Textarea
      label={label}
      value={text}
      onChange={(event) => set(item.key, event.currentTarget.value)}
      error={error}
      maxLength={2000}
    />
  );
}

function Photos({ id, item }: { id: string; item: InspectionItem }) {
  const t = useText();
  const client = useQueryClient();
  const reset = useRef<() => void>(null);
  const files = useQuery(queries.attachments(id)).data?.attachments ?? [];
  const [isRefused, setRefused] = useState(false);
  const attach = async (offered: File[]) => {
    const arePictures = await Promise.all(offered.map(isPicture));
    const chosen = offered.filter((_, index) => arePictures[index]);
    setRefused(chosen.length < offered.length);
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
      {isRefused && <Input.Error role="alert">{t.maintenance.notPicture}</Input.Error>}
    </>
  );
}

import { Button, Radio } from '@mantine/core';
import { useQuery, useQueryClient } from '@tanstack/react-query';
import { useState } from 'react';
import type { MergePreview } from '@/bridge/api.gen';
import { get, post } from '@/bridge/http';
import { useLanguage, useText } from '@/state/language';
import { toast, toastError } from '@/state/toasts';
import { Form, FormError, useForm } from '@/ui/Form';
import { Loaded } from '@/ui/states';
import { Table } from '@/ui/Table';
import { RefInput } from '../fields/RefInput';
import { undoMerge } from './undoMerge';

interface MergeRecordsFormProps {
  kind: string;
  duplicate: string;
  /** the record that is proposed to be kept */
  into?: string | undefined;
  close: () => void;
}

/** Merges two records of a kind, after showing their differences and what will move. The toast offers to undo it. */
export function MergeRecordsForm({ kind, close, ...proposed }: MergeRecordsFormProps) {
  const t = useText();
  const language = useLanguage();
  const client = useQueryClient();
  const [{ id, into, take }, setChoice] = useState({
    id: proposed.duplicate,
    into: proposed.into ?? '',
    take: [] as string[],
  });
  const preview = useQuery({
    queryKey: ['merge-preview', id, into],
    queryFn: ({ signal }) => get('/records/{id}/merge-preview', { path: { id }, query: { into, language }, signal }),
    enabled: into !== '',
    gcTime: 0,
  });
  const form = useForm(async () => {
    const kept = await post('/records/{id}/merge', { path: { id }, query: { language }, body: { into, take } });
    close();
    toast({
      tone: 'good',
      message: t.recordMerge.merged({ duplicate: preview.data?.duplicate.title ?? '', kept: kept.title }),
      action: { label: t.recordMerge.undo, run: () => void undoMerge(client, id).catch(toastError) },
    });
    await client.invalidateQueries({ predicate: ({ queryKey }) => queryKey[0] !== 'merge-preview' });
  });
  return (
    <Form
      form={form}
      disabled={preview.data === undefined || preview.data.refusal !== undefined}
      submitLabel={t.recordMerge.merge}
      onCancel={close}
    >
      <RefInput
        key={id}
        label={t.recordMerge.into}
        target={kind}
        except={id}
        required
        value={into === '' ? null : into}
        display={preview.data?.into.title ?? ''}
        onChange={(chosen) => {
          setChoice({ id, into: chosen ?? '', take: [] });
        }}
      />
      {into !== '' && (
        <Loaded query={preview}>
          {(data) => (
            <>
              <Differences
                preview={data}
                take={take}
                onTake={(fields) => {
                  setChoice({ id, into, take: fields });
                }}
              />
              <div>
                <Button
                  variant="default"
                  size="compact-sm"
                  onClick={() => {
                    setChoice({ id: into, into: id, take: [] });
                  }}
                >
                  {t.recordMerge.swap}
                </Button>
              </div>
              {data.refusal === undefined ? (
                <Effects preview={data} />
              ) : (
                <FormError error={{ code: 'invalid', message: data.refusal }} />
              )}
            </>
          )}
        </Loaded>
      )}
    </Form>
  );
}

interface DifferencesProps {
  preview: MergePreview;
  /** the fields for which the duplicate's value is chosen */
  take: string[];
  onTake: (fields: string[]) => void;
}

function Differences({ preview: { fields, refusal }, take, onTake }: DifferencesProps) {
  const t = useText();
  if (fields.length === 0) return null;
  const rows = fields.map(({ name, label, duplicate, kept, outcome }) => {
    const option = (value: string, isDuplicates: boolean) => (
      <Radio
        name={name}
        label={value}
        checked={take.includes(name) === isDuplicates}
        onChange={() => {
          onTake(isDuplicates ? [...take, name] : take.filter((other) => other !== name));
        }}
      />
    );
    const values =
      outcome === 'choice'
        ? [option(duplicate, true), option(kept, false), '']
        : [duplicate, kept, refusal === undefined ? t.recordMerge.outcomes[outcome] : ''];
    return { key: name, cells: [t.term(label), ...values] };
  });
  return (
    <Table
      label={t.recordMerge.differences}
      variant="multiline"
      columns={[
        { label: t.recordMerge.field, rowHeader: true },
        { label: t.recordMerge.duplicate },
        { label: t.recordMerge.kept },
        { label: '', className: 'muted' },
      ]}
      rows={rows}
    />
  );
}

function Effects({ preview: { duplicate, into, moves } }: { preview: MergePreview }) {
  const t = useText();
  const name = ({ number, provisional, title }: typeof into) => `${number ?? provisional ?? ''} ${title}`.trim();
  return (
    <div role="status">
      {t.recordMerge.effect({ duplicate: name(duplicate), kept: name(into) })}
      <ul>
        {moves.map(({ label, count, stays }) => (
          <li key={label}>
            {t.recordMerge.move({ label, count })}{' '}
            {stays === true && <span className="muted">{t.recordMerge.outcomes.left}</span>}
          </li>
        ))}
      </ul>
    </div>
  );
}

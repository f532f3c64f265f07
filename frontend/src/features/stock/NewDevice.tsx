import { TextInput } from '@mantine/core';
import { useInputState } from '@mantine/hooks';
import { useQueryClient } from '@tanstack/react-query';
import { useState } from 'react';
import { api } from '@/bridge/api';
import type { FieldValue } from '@/bridge/api.gen';
import { idsByValues } from '@/lib/ids';
import { updateCachedRecord } from '@/state/edits';
import { useText } from '@/state/language';
import { useMeta } from '@/state/metadata';
import { FieldInput } from '@/records/fields/FieldInput';
import { resolveFieldSpec } from '@/records/fields/spec';
import { FormDialog, SubmitButton, useForm } from '@/ui/Form';
import { useDefaultSite } from '@/state/siteFocus';
import classes from './stock.module.css';

/**
 * A dialog that asks for a name and class and creates an asset for an unknown label, with the scanned code as its asset tag and the
 * location where it was scanned.
 */
export function NewDevice({ code, location, close }: { code: string; location: string; close: () => void }) {
  const defaultSite = useDefaultSite();
  const t = useText();
  const meta = useMeta();
  const client = useQueryClient();
  const [idOf] = useState(idsByValues);
  const [name, setName] = useInputState('');
  const [assetClass, setAssetClass] = useState<FieldValue>(null);
  const classField = resolveFieldSpec(t, meta, 'asset', {
    name: 'class',
    label: t.stock.class,
    type: 'choice',
    required: true,
  });
  const form = useForm(async () => {
    const fields = { name: name.trim(), class: assetClass, asset_tag: code, location };
    updateCachedRecord(client, await api.create('asset', { id: idOf(fields), fields, ...defaultSite }));
    close();
  });
  return (
    <FormDialog
      onClose={close}
      title={t.stock.addTitle({ code })}
      size="sm"
      form={form}
      className={classes.form}
      disabled={name.trim() === '' || assetClass === null}
    >
      <TextInput label={t.stock.name} required value={name} onChange={setName} />
      <FieldInput spec={classField} value={assetClass} onChange={setAssetClass} />
      <SubmitButton>{t.common.add}</SubmitButton>
    </FormDialog>
  );
}

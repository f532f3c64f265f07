import { Button } from '@mantine/core';
import { useQueryClient } from '@tanstack/react-query';
import { useNavigate } from '@tanstack/react-router';
import { useState } from 'react';
import { api } from '@/bridge/api';
import type { FieldValue, FieldView, FormField, TicketView } from '@/bridge/api.gen';
import { get } from '@/bridge/http';
import { queries } from '@/bridge/queries';
import { isTicketKind } from '@/bridge/ticketKinds';
import type { Values } from '@/bridge/types';
import { idsByValues } from '@/lib/ids';
import { updateCachedRecord } from '@/state/edits';
import { useText } from '@/state/language';
import { useMay } from '@/state/metadata';
import { useShortcuts } from '@/state/shortcuts';
import { toastError } from '@/state/toasts';
import { RequiredCustomFields, requiredCustomFields } from '@/records/fields/RequiredCustomFields';
import { isCustomField } from '@/records/form/formFields';
import { useRecordPath } from '@/records/kinds';
import { FormDialog, useForm } from '@/ui/Form';
import { isCopy } from './redirect';

/** The fields copied to a follow-up ticket. They describe the issue and who is affected, not how it was handled. */
const copiedFields = [
  'title',
  'restricted_to',
  'description',
  'caller',
  'caller_name',
  'channel',
  'service',
  'category',
  'subcategory',
  'impact',
  'urgency',
  'location',
  'team',
  'tags',
];

/** Marks the work that has to be carried over to the other tool. Follow-ups by email get the same tag. */
const followUpOfCopyTag = 'follow-up-of-copy';

/** Reports whether a value is anything but null, empty text or an empty list. */
const isFilled = (value: FieldValue): boolean =>
  value !== null && value !== '' && !(Array.isArray(value) && value.length === 0);

/** Reports whether a follow-up takes over a field. A unique value or a removed choice would make it invalid. */
function isCopied(field: FieldView, form: readonly FormField[]): boolean {
  if (!isCustomField(field)) return copiedFields.includes(field.name);
  const input = form.find(({ name }) => name === field.name);
  if (input === undefined || field.rule === 'unique') return false;
  return input.type !== 'choice' || (input.choices ?? []).some(({ key }) => key === field.value);
}

interface FollowUpDialogProps {
  kind: string;
  form: readonly FormField[];
  copied: Values;
  create: (fields: Values) => Promise<void>;
  close: () => void;
}

/** Asks for the required custom fields that the old ticket does not supply. */
function FollowUpDialog({ kind, form, copied, create, close }: FollowUpDialogProps) {
  const t = useText();
  const [entered, setEntered] = useState<Values>({});
  const custom = requiredCustomFields(form, { ...copied, ...entered });
  const saving = useForm(() => custom.isComplete && create({ ...copied, ...custom.values }), { inlineError: true });
  return (
    <FormDialog
      form={saving}
      title={t.ticket.followUp}
      submitLabel={t.ticket.followUp}
      onClose={close}
      onCancel={close}
      noValidate
    >
      <RequiredCustomFields
        kind={kind}
        fields={custom.fields.filter(({ name }) => !(name in copied))}
        values={custom.values}
        tried={saving.tried}
        onChange={(name, value) => {
          setEntered({ ...entered, [name]: value });
        }}
      />
    </FormDialog>
  );
}

/**
 * A button, shown only on a closed ticket or a read-only copy, that creates a follow-up ticket and opens it. The new ticket links to the
 * old one and copies the fields that describe the issue and its requester, and the custom fields.
 */
export function FollowUp({ ticket }: { ticket: TicketView }) {
  const t = useText();
  const client = useQueryClient();
  const navigate = useNavigate();
  const pathOf = useRecordPath();
  const canFollowUp = useMay('ticket.create') && (ticket.status.phase === 'closed' || isCopy(ticket));
  const [idOf, setIdOf] = useState(idsByValues);
  const [asking, setAsking] = useState<Pick<FollowUpDialogProps, 'form' | 'copied'> | null>(null);
  const create = async (fields: Values) => {
    const created = await api.create(ticket.kind, { id: idOf(fields), site: ticket.site, fields });
    await api.link(created.id, { as: 'follows_up', to: ticket.id });
    updateCachedRecord(client, created);
    setIdOf(idsByValues);
    setAsking(null);
    await navigate({ to: pathOf(created) });
  };
  const createFollowUp = async () => {
    try {
      const form = isTicketKind(ticket.kind) ? (await client.fetchQuery(queries.ticketForm(ticket.kind))).fields : [];
      const fields = Object.fromEntries(
        ticket.fields
          .filter((field) => isCopied(field, form) && isFilled(field.value))
          .map((field) => [field.name, field.value]),
      );
      if (isCopy(ticket)) {
        fields['tags'] = [followUpOfCopyTag]; // the copy's own tags would mark the new ticket as a copy
        Object.assign(fields, (await get('/records/{id}/copy', { path: { id: ticket.id } })).followUp);
        fields['channel'] ??= 'self_service'; // a new ticket needs both, unlike an imported one
        if (fields['caller'] === undefined) fields['caller_name'] ??= '?';
      }
      if (requiredCustomFields(form, fields).fields.every(({ name }) => name in fields)) await create(fields);
      else setAsking({ form, copied: fields });
    } catch (error) {
      toastError(error);
    }
  };
  useShortcuts(
    canFollowUp ? [{ keys: '', label: t.ticket.followUp, group: 'ticket', run: () => void createFollowUp() }] : [],
  );
  if (!canFollowUp) return null;
  return (
    <>
      <Button size="compact-sm" variant="default" onClick={() => void createFollowUp()}>
        {t.ticket.followUp}
      </Button>
      {asking !== null && (
        <FollowUpDialog
          kind={ticket.kind}
          {...asking}
          create={create}
          close={() => {
            setAsking(null);
          }}
        />
      )}
    </>
  );
}

import { Button, Group, TextInput } from '@mantine/core';
import { useInputState } from '@mantine/hooks';
import { useQueryClient } from '@tanstack/react-query';
import { useRef, useState } from 'react';
import { api } from '@/bridge/api';
import { newId } from '@/lib/ids';
import { dayToStoredDate } from '@/lib/dateOnly';
import { useText } from '@/state/language';
import { toast } from '@/state/toasts';
import { attachFile, toastFailedUpload } from '@/state/uploads';
import { DateInput } from '@/ui/inputs/DateInput';
import { RefInput } from '@/records/fields/RefInput';
import { type SignaturePadHandle, SignaturePad } from '@/ui/inputs/SignaturePad';
import { Form, SubmitButton, useForm } from '@/ui/Form';
import classes from './handover.module.css';
import { useReceiptPdf } from './useReceiptPdf';

export interface HandoverDetails {
  direction: 'out' | 'back';
  devices: readonly { id: string; title: string }[];
  /** the person who receives or returns the devices, or null if not chosen yet */
  person: { id: string; title: string } | null;
}

/**
 * Records the handover of devices to a person, with an optional return date, or their return, with an optional location. Submitting creates
 * a receipt, attaches the signature if one was drawn, and offers the receipt as a PDF.
 */
export function HandoverForm({ direction, devices, person, close }: HandoverDetails & { close: () => void }) {
  const t = useText();
  const client = useQueryClient();
  const saveReceipt = useReceiptPdf();
  const pad = useRef<SignaturePadHandle>(null);
  const [id] = useState(newId);
  const [signer, setSigner] = useState(person);
  const [until, setUntil] = useState('');
  const [location, setLocation] = useInputState('');
  const out = direction === 'out';

  const form = useForm(async () => {
    if (signer === null) return;
    const receipt = await api.handOver({
      id,
      direction,
      person: signer.id,
      devices: devices.map((device) => device.id),
      ...(until === '' ? {} : { until: dayToStoredDate(until) }),
      ...(location.trim() === '' ? {} : { location: location.trim() }),
    });
    const signature = await pad.current?.picture();
    const name = `${t.stock.signedAs({ name: signer.title })}.png`;
    const file = signature && new File([signature], name, { type: 'image/png' });
    const isComplete =
      file === undefined || (await attachFile(client, id, file, name, { signer: signer.title, signed: receipt.title }));
    await client.invalidateQueries();
    const confirm = () => {
      toast({
        tone: 'good',
        message: (out ? t.stock.checkedOut : t.stock.checkedIn)({ receipt: receipt.title }),
        action: { label: t.stock.receiptPdf, run: () => void saveReceipt(receipt) },
      });
    };
    // The handover is recorded either way, so the form closes and only the upload is retried.
    if (isComplete) confirm();
    else
      toastFailedUpload(client, t, file, {
        describe: (reason) => t.stock.signatureNotSaved({ receipt: receipt.title, reason }),
        onAttached: confirm,
      });
    close();
  });

  return (
    <Form form={form} className={classes.form} disabled={signer === null}>
      {devices.length > 1 && (
        <ul className={classes.names}>
          {devices.map((device) => (
            <li key={device.id}>{device.title}</li>
          ))}
        </ul>
      )}
      <RefInput
        label={out ? t.stock.to : t.stock.from}
        target="person"
        required
        value={signer?.id ?? null}
        display={signer?.title ?? ''}
        onChange={(chosen, title) => {
          setSigner(chosen === null ? null : { id: chosen, title: title ?? '' });
        }}
      />
      {out ? (
        <DateInput label={t.stock.until} description={t.stock.untilHint} value={until} onChange={setUntil} />
      ) : (
        <TextInput label={t.stock.newLocation} value={location} maxLength={200} onChange={setLocation} />
      )}
      <SignaturePad ref={pad} label={t.stock.signHere} />
      <span className="faint">{t.stock.signHint}</span>
      <Group justify="space-between">
        <Button variant="default" onClick={() => pad.current?.clear()}>
          {t.stock.clear}
        </Button>
        <SubmitButton>{out ? t.stock.submitCheckOut : t.stock.submitCheckIn}</SubmitButton>
      </Group>
    </Form>
  );
}

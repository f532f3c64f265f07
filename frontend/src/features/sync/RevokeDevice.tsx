import { Checkbox, Radio, TextInput } from '@mantine/core';
import { useInputState } from '@mantine/hooks';
import { useQueryClient } from '@tanstack/react-query';
import { useState } from 'react';
import { api } from '@/bridge/api';
import type { Device } from '@/bridge/api.gen';
import { keys } from '@/bridge/keys';
import { useText } from '@/state/language';
import { FormDialog, useForm } from '@/ui/Form';

/**
 * Revokes a device as no longer in use or as compromised, with a required reason and an optional wipe of its data. It
 * warns that, of the spare laptops that the device has `admitted`, only the provisional ones lose access with it.
 */
export function RevokeDevice({ device, admitted, close }: { device: Device; admitted: Device[]; close: () => void }) {
  const t = useText();
  const client = useQueryClient();
  const [as, setAs] = useState<'left' | 'compromised'>('left');
  const [reason, setReason] = useInputState('');
  const [wipe, setWipe] = useInputState(false);
  const form = useForm(async () => {
    await api.revokeDevice(device.id, { as, why: reason.trim(), wipe });
    close();
    await client.invalidateQueries({ queryKey: keys.syncAll });
  });
  return (
    <FormDialog
      title={t.revocation.title({ name: device.name })}
      onClose={close}
      form={form}
      disabled={reason.trim() === ''}
      submitLabel={t.revocation.revoke}
      submitProps={{ color: 'red' }}
      onCancel={close}
    >
      <div>
        <p className="muted">{t.revocation.effect}</p>
        {admitted.length > 0 && (
          <p>{t.admission.revokeAdmitted({ devices: admitted.map((spare) => spare.name).join(', ') })}</p>
        )}
      </div>
      <Radio.Group
        label={t.revocation.how}
        value={as}
        onChange={(value) => {
          setAs(value === 'compromised' ? value : 'left');
        }}
      >
        <Radio value="left" mt="xs" label={t.revocation.left} description={t.revocation.leftHint} />
        <Radio
          value="compromised"
          mt="xs"
          label={t.revocation.compromised}
          description={t.revocation.compromisedHint}
        />
      </Radio.Group>
      <TextInput
        label={t.revocation.reason}
        description={t.revocation.reasonHint}
        value={reason}
        maxLength={500}
        required
        data-autofocus
        onChange={setReason}
      />
      <Checkbox label={t.revocation.wipe} description={t.revocation.wipeHint} checked={wipe} onChange={setWipe} />
    </FormDialog>
  );
}

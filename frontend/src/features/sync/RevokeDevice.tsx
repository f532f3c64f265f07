import { Checkbox, Radio, TextInput } from '@mantine/core';
import { useInputState } from '@mantine/hooks';
import { useQuery, useQueryClient } from '@tanstack/react-query';
import { useState } from 'react';
import { api } from '@/bridge/api';
import type { Device } from '@/bridge/api.gen';
import { keys } from '@/bridge/keys';
import { useText } from '@/state/language';
import { FormDialog, useForm } from '@/ui/Form';
import { Loaded } from '@/ui/states';

/**
 * Revokes a device as lost or as replaced, with a required reason and an optional wipe of its data, and lists what the
 * device issued. A device that was revoked as replaced can only be reported as lost.
 */
export function RevokeDevice({ device, close }: { device: Device; close: () => void }) {
  const t = useText();
  const client = useQueryClient();
  const [as, setAs] = useState<'left' | 'compromised'>('compromised');
  const [reason, setReason] = useInputState('');
  const [wipe, setWipe] = useInputState(device.wipe === true);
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
      <p className="muted">{t.revocation.effect}</p>
      <Radio.Group
        label={t.revocation.how}
        value={as}
        onChange={(value) => {
          setAs(value === 'compromised' ? value : 'left');
        }}
      >
        <Radio
          value="compromised"
          mt="xs"
          label={t.revocation.compromised}
          description={t.revocation.compromisedHint}
        />
        {device.shutOut !== 'left' && (
          <Radio value="left" mt="xs" label={t.revocation.left} description={t.revocation.leftHint} />
        )}
      </Radio.Group>
      <IssuedCredentials device={device} revoked={as === 'compromised'} />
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

/** Lists what got its access through a device, under a heading that says whether it is `revoked` with the device. */
function IssuedCredentials({ device, revoked }: { device: Device; revoked: boolean }) {
  const messages = useText().revocation;
  const query = useQuery({
    queryKey: [...keys.devices, device.id, 'credentials'],
    queryFn: ({ signal }) => api.deviceCredentials(device.id, signal),
    gcTime: 0,
  });
  const heading = revoked ? messages.issuedRevoked : messages.issuedKept;
  return (
    <Loaded query={query}>
      {({ credentials }) =>
        credentials.length === 0 ? (
          <p className="muted">{messages.issuedNone}</p>
        ) : (
          <div>
            <b>{heading}</b>
            <ul aria-label={heading}>
              {credentials.map(({ id, label, person }) => (
                <li key={id}>
                  {label}
                  {person !== undefined && <span className="muted"> · {person.title}</span>}
                </li>
              ))}
            </ul>
            {revoked && <p className="muted">{messages.issuedHint}</p>}
          </div>
        )
      }
    </Loaded>
  );
}

import { Button, Group, Stack } from '@mantine/core';
import { keepPreviousData, useQuery, useQueryClient } from '@tanstack/react-query';
import { useState } from 'react';
import type { Device, Ref } from '@/bridge/api.gen';
import { loaderOf, post } from '@/bridge/http';
import { keys } from '@/bridge/keys';
import { formatDateTime } from '@/lib/time';
import { RefInput } from '@/records/fields/RefInput';
import { useLanguage, useText } from '@/state/language';
import { useMay, useMyself } from '@/state/metadata';
import { toastError } from '@/state/toasts';
import { useAction } from '@/state/useAction';
import { ConfirmButton } from '@/ui/ConfirmButton';
import { Dialog } from '@/ui/Dialog';
import { Secret } from '@/ui/Secret';
import { Loaded } from '@/ui/states';
import classes from './sync.module.css';

type Person = Pick<Ref, 'id' | 'title'>;

interface DevicePeopleProps {
  device: Device;
  ownDeviceId: string;
  close: () => void;
}

/** A dialog that lists who may sign in on a device, adds and removes people, and creates their sign-in codes. */
export function DevicePeopleDialog({ device, ownDeviceId, close }: DevicePeopleProps) {
  const t = useText();
  return (
    <Dialog opened onClose={close} size="lg" title={t.devicePeople.title({ name: device.name })}>
      <People device={device} isHere={device.id === ownDeviceId} />
    </Dialog>
  );
}

/**
 * Lists who may sign in on a device, with controls to remove people and create sign-in codes. Without the permission to invite devices,
 * users can act only for themselves.
 */
function People({ device, isHere }: { device: Device; isHere: boolean }) {
  const t = useText();
  const language = useLanguage();
  const client = useQueryClient();
  const me = useMyself();
  const mayManage = useMay('device.invite');
  const [newcomer, setNewcomer] = useState<Person | null>(null);
  const query = useQuery({
    queryKey: [...keys.devices, device.id, 'people', newcomer?.id],
    queryFn: loaderOf('/sync/devices/{id}/people', {
      path: { id: device.id },
      query: { newcomer: newcomer?.id ?? '' },
    }),
    placeholderData: keepPreviousData,
  });
  const refresh = () => client.invalidateQueries({ queryKey: keys.devices });
  const issue = useAction(
    ({ id }: Person) => post('/sync/devices/{id}/people/{person}/code', { path: { id: device.id, person: id } }),
    {
      gcTime: 0,
      onSuccess: () => {
        setNewcomer(null);
        return refresh();
      },
    },
  );
  const remove = ({ id }: Person) => {
    issue.reset();
    post('/sync/devices/{id}/people/{person}/remove', { path: { id: device.id, person: id } }).then(
      refresh,
      toastError,
    );
  };
  const issueFor = (person: Person | null) => () => {
    if (person !== null) issue.mutate(person);
  };
  return (
    <Loaded query={query}>
      {({ people, unavailable, mayJoin, excluding }) => (
        <Stack gap="md">
          <p className="muted">{unavailable ?? t.devicePeople.hint}</p>
          <Stack gap="xs" role="list" aria-label={t.signIn.people}>
            {people.map((person, i) => (
              <Group key={person.id} role="listitem" gap="xs">
                <span style={{ flex: 1 }}>
                  <b>{person.title}</b>
                  {i === 0 && <span className="muted"> · {t.devicePeople.owner}</span>}
                </span>
                {unavailable === undefined && (person.id === me?.id ? !isHere : mayManage) && (
                  <Button
                    size="compact-xs"
                    variant="default"
                    aria-label={`${t.devicePeople.createCode}: ${person.title}`}
                    onClick={issueFor(person)}
                  >
                    {t.devicePeople.createCode}
                  </Button>
                )}
                {i > 0 && (mayManage || person.id === me?.id) && (
                  <ConfirmButton
                    size="compact-xs"
                    variant="subtle"
                    danger
                    label={t.devicePeople.remove}
                    objectName={person.title}
                    message={t.devicePeople.removeWarning}
                    onConfirm={() => {
                      remove(person);
                    }}
                  />
                )}
              </Group>
            ))}
          </Stack>
          {issue.isSuccess && (
            <Stack gap="xs" role="status">
              <Secret label={t.signIn.code} value={issue.data.code} />
              <p>
                {t.devicePeople.codeHint({
                  name: issue.variables.title,
                  device: device.name,
                  expires: formatDateTime(new Date(issue.data.expires), language),
                })}
              </p>
            </Stack>
          )}
          {unavailable === undefined && mayManage && (
            <>
              <RefInput
                label={t.devicePeople.newcomer}
                description={device.role === 'node' ? t.devicePeople.nodeWarning : t.devicePeople.restrictedHint}
                target="person"
                value={newcomer?.id ?? null}
                display={newcomer?.title ?? ''}
                onChange={(id, title) => {
                  setNewcomer(id === null ? null : { id, title });
                }}
              />
              {newcomer !== null && device.role !== 'node' && excluding.length > 0 && (
                <p role="alert" className={classes.warn}>
                  {t.devicePeople.losesRestricted({
                    name: newcomer.title,
                    teams: excluding.map(({ title }) => title).join(', '),
                  })}
                </p>
              )}
              <Group>
                <Button
                  disabled={newcomer === null || query.isPlaceholderData}
                  loading={issue.isPending}
                  onClick={issueFor(newcomer)}
                >
                  {t.devicePeople.add}
                </Button>
              </Group>
            </>
          )}
          {unavailable === undefined && !mayManage && mayJoin && (
            <Group>
              <Button loading={issue.isPending} onClick={issueFor(me)}>
                {t.devicePeople.join}
              </Button>
            </Group>
          )}
        </Stack>
      )}
    </Loaded>
  );
}

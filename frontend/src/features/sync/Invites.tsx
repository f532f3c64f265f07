import { Button, Textarea } from '@mantine/core';
import { useQuery, useQueryClient } from '@tanstack/react-query';
import { useState } from 'react';
import { api } from '@/bridge/api';
import type { Invite, InviteRequest } from '@/bridge/api.gen';
import { keys } from '@/bridge/keys';
import { queries } from '@/bridge/queries';
import { formatClockTime } from '@/lib/time';
import { useNow } from '@/state/clock';
import { useLanguage, useText } from '@/state/language';
import { useMay, useMyself } from '@/state/metadata';
import { asList } from '@/state/mutations';
import { toastError } from '@/state/toasts';
import { CopyTextButton } from '@/ui/CopyTextButton';
import { RelativeTime } from '@/ui/RelativeTime';
import { ConfirmButton } from '@/ui/ConfirmButton';
import { RefInput } from '@/records/fields/RefInput';
import { Empty, Loaded } from '@/ui/states';
import { WholeNumberInput } from '@/ui/inputs/NumberInputs';
import { SegmentedControl } from '@/ui/SegmentedControl';
import { Form, SubmitButton, useForm } from '@/ui/Form';
import { Table } from '@/ui/Table';
import { SpareInviteForm } from './SpareInviteForm';
import classes from './sync.module.css';

const defaultHours = 24;
const maxHours = 720;

/** Creates invites with which other devices join, as text or a QR code, and lists or withdraws existing ones. */
export function Invites() {
  const t = useText();
  const client = useQueryClient();
  const query = useQuery(queries.invites());
  const [created, setCreated] = useState<Invite | null>(null);
  const method = query.data?.method ?? 'node';
  // A node that belongs to no person always may invite. A laptop invites with its grant or the recovery key instead.
  const hasNoUser = useMyself() === null;
  const mayInvite = useMay('device.invite') || hasNoUser;
  const create = async (request: InviteRequest) => {
    setCreated(await api.invite(request));
    void client.invalidateQueries({ queryKey: keys.invites });
  };
  const withdraw = ({ id }: Invite) => {
    api
      .withdrawInvite(id)
      .then(() => {
        // Hides the withdrawn invite's text so that it is not passed on.
        setCreated((shown) => (shown?.id === id ? null : shown));
      }, toastError)
      .finally(() => void client.invalidateQueries({ queryKey: keys.invites }));
  };
  return (
    <>
      {method !== 'node' && <SpareInviteForm method={method} create={create} />}
      {method === 'node' && mayInvite && <NodeInviteForm create={create} />}
      {query.data?.method === 'node' && !mayInvite && <p className={classes.said}>{t.sync.mayNotInvite}</p>}
      {created !== null && (
        <CreatedInvite
          invite={created}
          close={() => {
            setCreated(null);
          }}
        />
      )}
      <Loaded query={query}>
        {({ invites }) =>
          (invites ?? []).length === 0 ? (
            <Empty compact title={t.sync.noInvites} />
          ) : (
            <Table
              className={classes.table}
              label={t.sync.invites}
              variant="multiline"
              columns={[
                { label: t.sync.inviteRole },
                { label: t.sync.invitePerson },
                { label: t.sync.expires },
                { label: t.sync.state },
                { label: '' },
              ]}
              rows={invites.map((invite) => ({
                key: invite.id,
                cells: [
                  invite.role === 'node' ? t.sync.inviteNode : t.sync.inviteDesktop,
                  invite.person?.title,
                  <Expiry invite={invite} />,
                  invite.used === null || invite.used === undefined ? (
                    t.sync.open
                  ) : (
                    <>
                      {t.sync.used} <RelativeTime at={invite.used} />
                    </>
                  ),
                  (invite.used === null || invite.used === undefined) && (
                    <ConfirmButton
                      label={t.sync.withdraw}
                      message={t.sync.confirmWithdraw}
                      onConfirm={() => {
                        withdraw(invite);
                      }}
                      variant="subtle"
                    />
                  ),
                ],
              }))}
            />
          )
        }
      </Loaded>
    </>
  );
}

/**
 * The form with which a node invites a device. It passes the device's type, a desktop's user and the invite's lifetime
 * to `create`, and shows a failure in a toast. A device that still runs its site alone cannot invite a node.
 */
function NodeInviteForm({ create }: { create: (request: InviteRequest) => Promise<void> }) {
  const t = useText();
  const embedded = useQuery(queries.sync()).data?.embedded === true;
  const [role, setRole] = useState<'desktop' | 'node'>('desktop');
  const [hours, setHours] = useState(defaultHours);
  const [person, setPerson] = useState<{ id: string; name: string } | null>(null);
  const cannotInviteNode = role === 'node' && embedded;
  const form = useForm(() =>
    create({ role, hours, ...(person === null || role === 'node' ? {} : { person: person.id }) }),
  );
  return (
    <>
      <Form form={form} className={classes.form} aria-label={t.sync.invite} disabled={cannotInviteNode}>
        <div>
          <div className={classes.label} aria-hidden>
            {t.sync.inviteRole}
          </div>
          <SegmentedControl
            size="xs"
            value={role}
            onChange={(next) => {
              setRole(next === 'node' ? 'node' : 'desktop');
            }}
            aria-label={t.sync.inviteRole}
            data={[
              { value: 'desktop', label: t.sync.inviteDesktop },
              { value: 'node', label: t.sync.inviteNode },
            ]}
          />
        </div>
        {role === 'desktop' && (
          <RefInput
            label={t.sync.invitePerson}
            description={t.sync.invitePersonHint}
            target="person"
            value={person?.id ?? null}
            display={person?.name ?? ''}
            onChange={(id, name) => {
              setPerson(id === null ? null : { id, name });
            }}
          />
        )}
        <WholeNumberInput
          label={t.sync.inviteHours}
          upTo={maxHours}
          required
          withAsterisk={false}
          value={hours}
          onChange={(next) => {
            if (next !== null) setHours(next);
          }}
          w={150}
        />
        <SubmitButton>{t.sync.createInvite}</SubmitButton>
      </Form>
      {role === 'desktop' && person === null && <p className={classes.said}>{t.sync.inviteeNew}</p>}
      {role === 'desktop' && person !== null && <DefaultRoleWarning key={person.id} {...person} />}
      {cannotInviteNode && (
        <p className={`${classes.warn ?? ''} ${classes.said ?? ''}`} role="status">
          {t.sync.cannotAddNodes}
        </p>
      )}
    </>
  );
}

/** Warns that a person without any role becomes a technician by joining. */
function DefaultRoleWarning({ id, name }: { id: string; name: string }) {
  const t = useText();
  const person = useQuery(queries.detail(id)).data;
  if (person === undefined || asList(person.fields.find((field) => field.name === 'roles')?.value ?? null).length > 0)
    return null;
  return (
    <p className={`${classes.warn ?? ''} ${classes.said ?? ''}`} role="status">
      {t.sync.inviteeWithoutRole({ name })}
    </p>
  );
}

/** Shows when an invite expires as a time of day, with the date unless it is today. */
function Expiry({ invite }: { invite: Invite }) {
  const language = useLanguage();
  const now = useNow();
  return <time dateTime={invite.expires}>{formatClockTime(new Date(invite.expires), now, language)}</time>;
}

/** Shows a new invite as text to copy and as a QR code, with its expiry and addresses. */
function CreatedInvite({ invite, close }: { invite: Invite; close: () => void }) {
  const t = useText();
  const text = invite.text ?? '';
  return (
    <section className={classes.invite} aria-label={t.sync.inviteText}>
      <div>
        <Textarea
          label={t.sync.inviteText}
          description={t.sync.inviteTextHint}
          value={text}
          readOnly
          autosize
          minRows={4}
          maxRows={8}
          styles={{ input: { fontFamily: 'var(--hf-code)' } }}
          onFocus={(e) => {
            e.currentTarget.select();
          }}
        />
        <p className={`muted ${classes.after ?? ''}`}>
          {t.sync.expires} <Expiry invite={invite} /> · {t.sync.addresses} {(invite.addresses ?? []).join(', ')}
        </p>
        <div style={{ display: 'flex', gap: 8, marginTop: 8 }}>
          <CopyTextButton variant="filled" value={text} />
          <Button variant="default" onClick={close}>
            {t.sync.done}
          </Button>
        </div>
      </div>
      {invite.qrPng !== undefined && invite.qrPng !== '' && (
        <img className={classes.qr} src={`data:image/png;base64,${invite.qrPng}`} alt={t.sync.qr} />
      )}
    </section>
  );
}

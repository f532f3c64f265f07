import { Button, Group, Stack } from '@mantine/core';
import { useQuery, useQueryClient } from '@tanstack/react-query';
import type { SignInMethod } from '@/bridge/api.gen';
import { connectionApi, connectionQueries } from '@/bridge/connections';
import { inBrowserSession } from '@/lib/browserSession';
import { saveEdit } from '@/state/edits';
import { useText } from '@/state/language';
import { useMay, useMyself } from '@/state/metadata';
import { useAction } from '@/state/useAction';
import shared from '@/ui/area.module.css';
import { ConfirmButton } from '@/ui/ConfirmButton';
import { Section } from '@/ui/page';
import { RelativeTime } from '@/ui/RelativeTime';
import { Secret } from '@/ui/Secret';

/**
 * Lists a person's passkeys, linked accounts and setup links, with buttons to add and remove them. Only the person and administrators see
 * it, and only if the person has a sign-in method or may use browser access.
 */
export function SignInMethods({ person }: { person: string }) {
  const messages = useText().browserAccess;
  const isOwn = useMyself()?.id === person;
  const mayManage = useMay('role.grant') || isOwn;
  const { data } = useQuery({ ...connectionQueries.signInMethods(person), enabled: mayManage });
  const mutationFn = () => connectionApi.createSetupLink(person);
  const link = useAction(mutationFn, { gcTime: 0 });
  const addHere = useAction(mutationFn, {
    onSuccess: ({ url }) => {
      location.assign(`${url}?next=${encodeURIComponent(location.pathname)}`);
    },
  });
  if (!mayManage || data === undefined || (data.address === undefined && data.methods.length === 0)) return null;
  return (
    <Section
      title={messages.methods}
      hint={data.address === undefined ? messages.notOpen : messages.methodsHint({ address: data.address })}
    >
      <Stack gap="sm">
        {data.methods.length === 0 ? (
          <p className="muted">{messages.noMethods}</p>
        ) : (
          <ul className={shared.lines}>
            {data.methods.map((method) => (
              <MethodLine key={method.id} method={method} />
            ))}
          </ul>
        )}
        {link.isSuccess && (
          <div>
            <p>{messages.linkHint}</p>
            <Secret label={messages.types.link} value={link.data.url} />
          </div>
        )}
        {data.address !== undefined && (
          <Group gap="xs">
            {isOwn && inBrowserSession() && (
              <Button disabled={addHere.isPending} onClick={addHere.run}>
                {messages.addPasskey}
              </Button>
            )}
            <Button variant="default" disabled={link.isPending} onClick={link.run}>
              {messages.createLink}
            </Button>
          </Group>
        )}
      </Stack>
    </Section>
  );
}

/** One sign-in method with its name, who issued its setup link and when, and a button that removes it after confirmation. */
function MethodLine({ method }: { method: SignInMethod }) {
  const messages = useText().browserAccess;
  const client = useQueryClient();
  const type = messages.types[method.type];
  const isLink = method.type === 'link' || method.type === 'pairingLink';
  const issuedBy = isLink ? messages.linkCreatedBy : messages.createdBy;
  return (
    <li>
      <div className={shared.wide}>
        <b>{method.name === '' ? type : method.name}</b>
        <div className="muted">
          {method.name !== '' && `${type} · `}
          {method.creator !== undefined && `${issuedBy({ person: method.creator.title })} · `}
          <RelativeTime at={method.created} />
        </div>
      </div>
      <ConfirmButton
        danger
        label={messages.remove}
        message={isLink ? messages.removeLinkWarning : messages.removeWarning}
        objectName={method.name === '' ? type : method.name}
        onConfirm={() => void saveEdit(client, method.id, 'archive', [{ op: 'archive' }])}
      />
    </li>
  );
}
